/** Whether an object can be read, found out without reading it. */

import {ServiceError} from './request.js';
import {s3} from './s3.js';

/** Consecutive chunks of this size are on different drives. */
const CHUNK_BYTES = 1024 * 1024;
/** Enough for all data shards of the widest code. */
const CHUNKS_MAX = 12;

/**
 * Reads the first byte. Fails with ServiceError.
 *
 * @param {import('./objects.js').Place} place
 * @param {boolean} thorough also reads a byte of each of the first chunks, and the last byte
 */
export async function requireReadable({versionId, ...place}, thorough) {
  const read = async (/** @type {number} */ offset) => {
    const response = await s3({...place, query: {versionId}, headers: {range: `bytes=${offset}-${offset}`}});
    await response.arrayBuffer();
    return Number(response.headers.get('content-range')?.split('/')[1] ?? 0);
  };
  const size = await read(0).catch((error) => {
    if (error instanceof ServiceError && error.code === 'InvalidRange') {
      return 0;
    }
    throw error;
  });
  if (thorough && size > 1) {
    const starts = Array.from({length: CHUNKS_MAX - 1}, (_, i) => (i + 1) * CHUNK_BYTES);
    await Promise.all([...starts.filter((offset) => offset < size - 1), size - 1].map(read));
  }
}
