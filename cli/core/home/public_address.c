/* Reads the public address from the settings, or from the private database. */
#include "cli/core/home/public_address.h"

#include "cli/core/home/home.h"
#include "store/private/facts.h"

int public_address_read(const char *home, char out[PUBLIC_URL_MAX + 1], struct fault *f)
{
	struct fault ignored;
	if (home_public_url(home, out, f) < 0)
		return -1;
	if (*out || home_state(home) != HOME_GOOD)
		return 0;
	/* Labels and certificates also work without an address, so damage must not prevent them. */
	struct private_db *db = private_open(home, PRIVATE_READ, &ignored);
	if (db)
		fact_get_string(db, FACT_PUBLIC_URL, out, PUBLIC_URL_MAX + 1, &ignored);
	private_close(db);
	return *out != '\0';
}
