/* Times and limits of the protocol, stated independently of daemon/gossip. */
#ifndef TRAC_SIM_SPEC_H
#define TRAC_SIM_SPEC_H

#define EAGER_LINKS 8
#define LAZY_MS 100
#define LINES_MS 5000
#define ANTI_ENTROPY_MS 30000
#define CALM_ENTROPY_MS 120000
#define PING_MS 15000
#define DEAD_MS 45000
#define CALM_DEAD_MS 90000
#define GREETING_MS 10000
#define FAREWELL_MS 3000
#define STRANGERS_MAX 32
#define LINKS_PER_KEY 4

#define SIGN_MS 50
#define SIGN_FIRST_MS 5000
#define PROVE_MS 10000
#define CLAIMS_FREE 3
#define ANSWER_MS 10000
#define TWO_HUBS_MS 30000
#define UNDONE_MS 10000

#define WANT_MS 5000
#define WANT_BUSY_MS 60000
#define WANT_LOST_MS 300000
#define SILENT_MAX 3
#define SHUN_MIN_MS 60000

#define SUMMARY_BURST 4
#define SUMMARY_MS 250
#define HEADS_BURST 512
#define SERVES_RATE 2000
#define LETTERS_RATE 500

#endif
