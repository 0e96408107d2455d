// The few C runtime functions that the engine needs: an allocator, strings and arithmetic.
#include <stddef.h>
#include <stdint.h>

#include "Lists.h"

extern unsigned char __heap_base;

enum { SMALLEST = 5, CLASSES = 31 };  // blocks of 32 bytes up to 1 GiB, by powers of two

typedef struct Block { struct Block *next; } Block;
typedef struct Header { uint32_t class; uint32_t offset; } Header;  // the 8 bytes before an allocation

static Block *free_lists[CLASSES];
static uintptr_t top, end;

static void *allocate_fresh(size_t size) {
    if (!top) { top = ((uintptr_t)&__heap_base + 15) & ~(uintptr_t)15; end = __builtin_wasm_memory_size(0) << 16; }
    if (top + size > end) {
        size_t pages = ((top + size - end) >> 16) + 1;
        size_t more = pages < 64 ? 64 : pages;
        if (__builtin_wasm_memory_grow(0, more) == (size_t)-1) __builtin_trap();
        end += more << 16;
    }
    void *block = (void *)top;
    top += size;
    return block;
}

void *malloc(size_t size) {
    if (size > ((size_t)1 << (CLASSES - 1)) - 16) __builtin_trap();
    size_t whole = size + 16;  // the header, padded to 16 bytes for alignment
    unsigned class = SMALLEST;
    while (((size_t)1 << class) < whole) class++;
    Block *block = free_lists[class];
    if (block) free_lists[class] = block->next;
    else block = allocate_fresh((size_t)1 << class);
    Header *header = (Header *)((char *)block + 8);
    header->class = class;
    header->offset = 16;
    return (char *)block + 16;
}

void free(void *pointer) {
    if (!pointer) return;
    Header *header = (Header *)((char *)pointer - 8);
    unsigned class = header->class;
    Block *block = (Block *)((char *)pointer - header->offset);
    block->next = free_lists[class];
    free_lists[class] = block;
}

int posix_memalign(void **result, size_t alignment, size_t size) {
    if (alignment <= 16) { *result = malloc(size); return 0; }
    char *whole = malloc(size + alignment);
    char *pointer = (char *)(((uintptr_t)whole + alignment - 1) & ~(uintptr_t)(alignment - 1));
    if (pointer != whole) {
        Header *header = (Header *)(pointer - 8);
        header->class = ((Header *)(whole - 8))->class;
        header->offset = 16 + (uint32_t)(pointer - whole);
    }
    *result = pointer;
    return 0;
}

void *memcpy(void *to, const void *from, size_t count) { return __builtin_memcpy(to, from, count); }
void *memmove(void *to, const void *from, size_t count) { return __builtin_memmove(to, from, count); }
void *memset(void *to, int byte, size_t count) { return __builtin_memset(to, byte, count); }
int memcmp(const void *one, const void *other, size_t count) {
    const unsigned char *a = one, *b = other;
    for (; count; count--, a++, b++) if (*a != *b) return *a - *b;
    return 0;
}

// Nothing depends on the order of a set, so the hash seed can be constant.
void arc4random_buf(void *to, size_t count) { __builtin_memset(to, 0x5A, count); }

uintptr_t __stack_chk_guard = 0x5AFE;
void __stack_chk_fail(void) { __builtin_trap(); }

// 128-bit arithmetic, which normally comes from compiler-rt.
typedef unsigned __int128 U128;
typedef union { U128 all; struct { uint64_t low, high; } part; } Wide;

static Wide product(uint64_t a, uint64_t b) {
    uint64_t al = (uint32_t)a, ah = a >> 32, bl = (uint32_t)b, bh = b >> 32;
    uint64_t ll = al * bl, lh = al * bh, hl = ah * bl, hh = ah * bh;
    uint64_t middle = (ll >> 32) + (uint32_t)lh + (uint32_t)hl;
    Wide result;
    result.part.low = (middle << 32) | (uint32_t)ll;
    result.part.high = hh + (lh >> 32) + (hl >> 32) + (middle >> 32);
    return result;
}
__int128 __multi3(__int128 a, __int128 b) {
    Wide x = {.all = (U128)a}, y = {.all = (U128)b}, r = product(x.part.low, y.part.low);
    r.part.high += x.part.high * y.part.low + x.part.low * y.part.high;
    return (__int128)r.all;
}
__int128 __ashlti3(__int128 a, int by) {
    Wide x = {.all = (U128)a}, r = x;
    if (by & 64) { r.part.high = x.part.low << (by & 63); r.part.low = 0; }
    else if (by) { r.part.high = x.part.high << by | x.part.low >> (64 - by); r.part.low = x.part.low << by; }
    return (__int128)r.all;
}
__int128 __lshrti3(__int128 a, int by) {
    Wide x = {.all = (U128)a}, r = x;
    if (by & 64) { r.part.low = x.part.high >> (by & 63); r.part.high = 0; }
    else if (by) { r.part.low = x.part.low >> by | x.part.high << (64 - by); r.part.high = x.part.high >> by; }
    return (__int128)r.all;
}

// Strings, for the embedded files and the standard library.
size_t strcspn(const char *text, const char *characters) {
    for (size_t length = 0;; length++) {
        if (!text[length]) return length;
        for (const char *one = characters; *one; one++) if (*one == text[length]) return length;
    }
}

size_t strlen(const char *text) {
    size_t length = 0;
    while (text[length]) length++;
    return length;
}

int strcmp(const char *one, const char *other) {
    while (*one && *one == *other) one++, other++;
    return (unsigned char)*one - (unsigned char)*other;
}

char *strstr(const char *text, const char *part) {
    for (size_t length = strlen(part); *text; text++) {
        if (*text == *part && !memcmp(text, part, length)) return (char *)text;
    }
    return NULL;
}

// The screen reads neither of these lists.
const struct EmbeddedFile embedded_adapters[1], embedded_page[1];
// The page loads the files of these lists.
const struct EmbeddedFile embedded_help[1], embedded_manual[1];

// This rounds twice, which is exact enough for a stride over the screen.
double fma(double a, double b, double c) { return a * b + c; }

double round(double value) {
    double whole = __builtin_trunc(value);
    return __builtin_fabs(value - whole) < 0.5 ? whole : whole + __builtin_copysign(1, value);
}

// For `Double(String)`, which reads the times in a log. The last digit may be rounded differently.
const char *_swift_stdlib_strtod_clocale(const char *text, double *result) {
    const char *next = text + (*text == '-');
    double digits = 0, scale = 1;
    for (; *next >= '0' && *next <= '9'; next++) digits = 10 * digits + (*next - '0');
    if (*next == '.') {
        for (next++; *next >= '0' && *next <= '9'; next++) {
            digits = 10 * digits + (*next - '0');
            scale *= 10;
        }
    }
    *result = (*text == '-' ? -digits : digits) / scale;
    return next;
}
