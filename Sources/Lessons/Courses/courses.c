#include "CCourses.h"

// #embed is C23, and an extension in the compiler's default dialect.
#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char basics[] = {
#embed "basics.md"
    , 0};

static const unsigned char article[] = {
#embed "article.md"
    , 0};

static const unsigned char epidemics[] = {
#embed "epidemics.md"
    , 0};

static const unsigned char failure_detection[] = {
#embed "failure-detection.md"
    , 0};

static const unsigned char gossipsub[] = {
#embed "gossipsub.md"
    , 0};

static const unsigned char puzzles[] = {
#embed "puzzles.md"
    , 0};

static const struct {
    const char *name;
    const unsigned char *text;
} courses[] = {
    {"basics", basics},
    {"article", article},
    {"epidemics", epidemics},
    {"failure-detection", failure_detection},
    {"gossipsub", gossipsub},
    {"puzzles", puzzles},
};

int course_count(void) { return (int)(sizeof courses / sizeof courses[0]); }

const char *course_name(int index) { return courses[index].name; }

const unsigned char *course_text(int index) { return courses[index].text; }
