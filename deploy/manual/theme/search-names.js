/**
 * Lets the search find names such as --cluster-id-file and s3:GetObject, and pasted messages.
 *
 * The theme takes the punctuation in a query for operators, and knows a name only by its words. So its search worker gets the bare words,
 * and the sections that have the whole name or phrase are then moved to the top.
 */

/** @typedef {{location: string, title: string, text: string}} Section */
/** @typedef {{location: string, score: number}} Match */

window.Worker = class NameSearchWorker extends Worker {
  /** The types of the messages between the theme and its worker. */
  static #SETUP = 0;
  static #QUERY = 2;
  static #RESULT = 3;

  /** No other match gets a score this high. */
  static #EXACT_SCORE = 1e12;

  /** @type {Map<string, string>} */
  #textByLocation = new Map();

  /** @type {string[]} The names in the latest query, and the query itself if it is a phrase. */
  #exact = [];

  /** @param {string | URL} script */
  constructor(script) {
    super(script);
    // This listener is the first, so the theme's own one sees the new order.
    this.addEventListener('message', ({data: message}) => {
      if (message.type === NameSearchWorker.#RESULT) {
        this.#putExactMatchesFirst(message.data.items);
      }
    });
  }

  /** @param {{type: number, data: any}} message */
  postMessage({type, data}) {
    if (type === NameSearchWorker.#SETUP) {
      for (const section of /** @type {Section[]} */ (data.docs)) {
        this.#textByLocation.set(section.location, `${section.title} ${section.text}`.toLowerCase());
      }
    } else if (type === NameSearchWorker.#QUERY) {
      const words = String(data).toLowerCase().match(/[^\s"]+/g) ?? [];
      this.#exact = [...words.filter(word => /[-:/.]\w/.test(word)), ...(words.length > 2 ? [words.join(' ')] : [])];
      data = data.replace(/[-:+~^]/g, ' ');
    }
    super.postMessage({type, data});
  }

  /** @param {Match[][]} pages the matching sections of each page, the best first */
  #putExactMatchesFirst(pages) {
    for (const matches of pages) {
      for (const match of matches) {
        const text = this.#textByLocation.get(match.location) ?? '';
        match.score += NameSearchWorker.#EXACT_SCORE * this.#exact.filter(part => text.includes(part)).length;
      }
      matches.sort((one, other) => other.score - one.score);
    }
    pages.sort(([one], [other]) => other.score - one.score);
  }
};
