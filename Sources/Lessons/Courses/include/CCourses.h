#ifndef CCOURSES_H
#define CCOURSES_H

// The number of built-in courses.
int course_count(void);

// Return the name and the Markdown text of a course; `index` is less than `course_count()`.
const char *course_name(int index);
const unsigned char *course_text(int index);

#endif
