/*
 * The size of a ZIP archive's central directory, which lists its files. libzip loads the whole
 * directory when it opens an archive, and has no limit for it.
 */
#ifndef TRAC_FILES_ZIP_DIRECTORY_H
#define TRAC_FILES_ZIP_DIRECTORY_H

#include <stdint.h>

/* About 30,000 files. A workbook has a few dozen, and one for each picture. */
#define ZIP_DIRECTORY_MAX (2 << 20)

/* Returns an upper bound for the bytes of directory that libzip would load from the file, or 0 if
 * there is no directory. Reads only the records at the end of the file. */
uint64_t zip_directory_size(int fd);

#endif
