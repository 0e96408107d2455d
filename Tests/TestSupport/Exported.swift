// Tests compare what the program says with the peers themselves, which `RaftSim` hides.
@_exported import RaftWorld
