/* Has tracd count or write an early report, and waits for the result. */
#include <poll.h>

#include "cli/core/indicators/indicators.h"
#include "proto/wire/unpack.h"

#define POLL_MS 50
/* tracd may have to count the reports of several years. */
#define WRITING_POLLS (300000 / POLL_MS)
#define BUSY_POLLS (30000 / POLL_MS)
/* Each of these polls may cause a question to hubs, so the pause between them grows. */
#define DELIVERY_WAIT_MS 15000

static Trac__Reply *ask(const char *home, Trac__EarlyReportRequest q, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_EARLY_REPORT;
	request.early_report = &q;
	Trac__Reply *r = client_ask_once(home, &request, TRAC__REPLY__BODY_EARLY_REPORT, f);
	for (unsigned i = 0; !r && f->code == FAULT_BUSY && i < BUSY_POLLS; i++) {
		poll(NULL, 0, POLL_MS);
		r = client_ask_once(home, &request, TRAC__REPLY__BODY_EARLY_REPORT, f);
	}
	return r;
}

/* Frees a reply, and returns the state after a pause. */
static Trac__Reply *ask_again(const char *home, Trac__Reply *r, int pause_ms, struct fault *f)
{
	unpack_free(r);
	poll(NULL, 0, pause_ms);
	return ask(home, (Trac__EarlyReportRequest)TRAC__EARLY_REPORT_REQUEST__INIT, f);
}

static bool is_counting(const Trac__Reply *r)
{
	return r && r->early_report->is_counting;
}

static Trac__Reply *count(const char *home, bool sends, struct fault *f)
{
	Trac__EarlyReportRequest q = TRAC__EARLY_REPORT_REQUEST__INIT;
	q.has_send = q.send = sends;
	q.has_preview = q.preview = !sends;
	Trac__Reply *r = ask(home, q, f);
	for (unsigned i = 0; is_counting(r) && i < WRITING_POLLS; i++)
		r = ask_again(home, r, POLL_MS, f);
	if (!is_counting(r))
		return r;
	unpack_free(r);
	fault_set(f, FAULT_BUSY,
		  "tracd is still counting the households. Repeat the command later");
	return NULL;
}

Trac__Reply *early_report_preview(const char *home, struct fault *f)
{
	return count(home, false, f);
}

Trac__Reply *early_report_send(const char *home, struct fault *f)
{
	Trac__Reply *r = count(home, true, f);
	for (int pause_ms = POLL_MS, waited_ms = 0;
	     r && r->early_report->is_pending && waited_ms < DELIVERY_WAIT_MS;
	     pause_ms += POLL_MS) {
		r = ask_again(home, r, pause_ms, f);
		waited_ms += pause_ms;
	}
	return r;
}
