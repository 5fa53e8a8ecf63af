/** Reads of what may be absent, or hidden from the user. */

import {ServiceError} from './request.js';

/** Stands for what the user may not read. */
export const HIDDEN = /** @type {const} */ ('hidden');

/** Whether a failure is a refusal by policies. @param {unknown} error */
export function isDenied(error) {
  return error instanceof ServiceError && error.code === 'AccessDenied';
}

/**
 * The result of a read; undefined if there is no such thing. Other failures stay failures, so that
 * a node in trouble is not taken for an object without a lock.
 *
 * @template T
 * @param {Promise<T>} reading
 * @returns {Promise<T | undefined | 'hidden'>}
 */
export async function ifAny(reading) {
  try {
    return await reading;
  } catch (error) {
    if (isDenied(error)) {
      return HIDDEN;
    }
    if (error instanceof ServiceError && error.status === 404 && error.code !== 'NoSuchBucket') {
      return undefined;
    }
    throw error;
  }
}
