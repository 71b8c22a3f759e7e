/* Writes and parses the label of a backup. */
#include "cli/core/home/backup_label.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/drive_files.h"
#include "store/files/folder.h"

#define HEAD "tracd backup 2\n"
#define LABEL_BYTES_MAX 512
#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789.-"

void backup_label_write(const struct backup_label *label, struct buffer *out)
{
	write_format(out, HEAD "network %s\nmember %s\nstandalone %s\ncode %s\nentries %llu\n",
		     label->network, label->member, *label->standalone ? label->standalone : "-",
		     label->code_id, (unsigned long long)label->entries);
}

/* Reads the line "KEY VALUE", and moves *text behind it. */
static bool take_line(const char **text, const char *key, char *out, size_t room)
{
	if (strncmp(*text, key, strlen(key)) != 0)
		return false;
	const char *value = *text + strlen(key);
	const size_t size = strspn(value, NAME_CHARACTERS);
	if (size == 0 || size >= room || value[size] != '\n')
		return false;
	snprintf(out, room, "%.*s", (int)size, value);
	*text = value + size + 1;
	return true;
}

size_t backup_label_parse(const char *text, struct backup_label *out)
{
	const char *at = text;
	char entries[24];
	if (!take_line(&at, HEAD "network ", out->network, sizeof out->network)
	    || !take_line(&at, "member ", out->member, sizeof out->member)
	    || !take_line(&at, "standalone ", out->standalone, sizeof out->standalone)
	    || !take_line(&at, "code ", out->code_id, sizeof out->code_id)
	    || !take_line(&at, "entries ", entries, sizeof entries)) {
		*out = (struct backup_label){ 0 };
		return 0;
	}
	if (!strcmp(out->standalone, "-"))
		*out->standalone = '\0';
	out->entries = strtoull(entries, NULL, 10);
	return (size_t)(at - text);
}

bool backup_label_read_file(const char *path, struct backup_label *out)
{
	char text[LABEL_BYTES_MAX + 1] = "";
	const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (fd >= 0) {
		folder_read(fd, text, LABEL_BYTES_MAX, 0);
		close(fd);
	}
	return backup_label_parse(text, out) > 0;
}

bool backup_label_read(const char *folder, struct backup_label *out)
{
	char path[PATH_MAX];
	return backup_label_read_file(home_path(folder, SEALED_BACKUP, path) ? path : "", out);
}

void backup_label_node(const struct backup_label *label, struct home *out)
{
	*out = (struct home){ 0 };
	memcpy(out->network, label->network, sizeof out->network);
	memcpy(out->standalone, label->standalone, sizeof out->standalone);
	memcpy(out->self.name, label->member, sizeof out->self.name);
	snprintf(out->self.key.name, sizeof out->self.key.name, "%s/%s", label->network,
		 label->member);
}
