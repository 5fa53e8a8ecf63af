/** Seeded histories of a standalone node, which test what it says can fail. */
package coffer.accidents;
