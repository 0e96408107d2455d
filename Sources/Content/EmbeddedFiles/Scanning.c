#include "EmbeddedFiles.h"

long length_before_any(const char *text, const char *characters) {
    return __builtin_strcspn(text, characters);
}

long length_before_text(const char *text, const char *needle) {
    const char *found = __builtin_strstr(text, needle);
    return found ? found - text : (long)__builtin_strlen(text);
}
