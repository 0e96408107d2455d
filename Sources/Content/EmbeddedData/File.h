// One row of a list: PATH, relative to this folder, and the bytes of that file with a final NUL.
{PATH, (const char[]){
#embed PATH suffix(, 0)
}},
#undef PATH
