//go:build go1.25

package host

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"
)

// The calm run happens in a process of its own, because the solution may panic or hang in it. That
// process saves a profile after each phase, so what it has verified until then isn't lost.

// studyVariable tells a process to do the calm run, and where to save the profile.
const studyVariable = "RAFTARIUM_STUDY"

// loadProfile does the calm run, unless an earlier process of this build has done it.
func loadProfile() *profile {
	program, _ := os.Executable()
	path := filepath.Join(filepath.Dir(program), "profile") // The traced adapter shares it.
	if _, err := os.Stat(path); err != nil {
		command := exec.Command(program)
		command.Env = append(os.Environ(), studyVariable+"="+path+".new")
		command.Run()
		// The calm run sets KillPanics before it calls Kill, and Go ends a panic with status 2.
		if last := readProfile(path + ".new"); last.KillPanics && command.ProcessState.ExitCode() != 2 {
			last.KillPanics = false
			writeProfile(last, path+".new")
		}
		os.Rename(path+".new", path)
	}
	return readProfile(path)
}

// readProfile returns an empty profile if the calm run has saved none.
func readProfile(path string) *profile {
	loaded := new(profile)
	if data, err := os.ReadFile(path); err == nil && json.Unmarshal(data, loaded) != nil {
		return new(profile)
	}
	return loaded
}

func writeProfile(p *profile, path string) {
	data, _ := json.Marshal(p)
	os.WriteFile(path+".tmp", data, 0o600)
	os.Rename(path+".tmp", path)
}

func study(lab *lab, fields map[string]string) {
	run := &calmRun{lab: lab}
	go exitWhenStuck(&run.requests)
	var last *profile
	save := func(p *profile) {
		last = p
		writeProfile(p, os.Getenv(studyVariable))
	}
	run.perform(fields, save)
	if lab.hasKill() && !run.hasFailed {
		last.KillPanics = true
		save(last)
		run.tryKill()
	}
	os.Exit(0)
}

// exitWhenStuck ends the calm run if one request loops or blocks, or if all of them take too long.
// Raftarium finds the cause again in its own runs, and reports it.
func exitWhenStuck(requests *atomic.Int64) {
	const interval = 50 * time.Millisecond
	last, since, checks := int64(-1), time.Duration(0), 0
	for cpuTime() < 5*time.Second {
		if now := requests.Load(); now != last {
			last, since, checks = now, cpuTime(), 0
		} else if checks++; checks > int(3*time.Second/interval) || cpuTime()-since > time.Second/4 {
			break
		}
		time.Sleep(interval)
	}
	os.Exit(1)
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
