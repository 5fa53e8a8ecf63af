/** Numbers, sizes and times as text. */

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
const NUMBER = new Intl.NumberFormat('en');
const TIME = new Intl.DateTimeFormat('en-CA', {
  dateStyle: 'short',
  timeStyle: 'medium',
  hourCycle: 'h23',
});

/** Such as `1.5 MiB`. @param {number} size in bytes */
export function bytes(size) {
  let unit = 0;
  let value = size;
  while (value >= 1024 && unit < UNITS.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${unit === 0 ? value : value.toFixed(value < 10 ? 1 : 0)} ${UNITS[unit]}`;
}

/** Such as `12,345`. @param {number} value */
export function number(value) {
  return NUMBER.format(value);
}

/** Such as `0.4 ms`, `1,250 ms`. @param {number} value */
export function milliseconds(value) {
  return `${number(value < 10 ? Math.round(value * 10) / 10 : Math.round(value))} ms`;
}

/** Such as `1 object`, `2 objects`. @param {number} count @param {string} noun */
export function counted(count, noun) {
  return `${number(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/**
 * In the time zone of the browser, such as `2026-12-20, 15:04:05`; empty without a valid time.
 *
 * @param {Date | string | number | undefined} time a number is in milliseconds
 */
export function dateTime(time) {
  const date = new Date(time ?? NaN);
  return Number.isNaN(date.getTime()) ? '' : TIME.format(date);
}

/** Such as `5 min`. @param {number} seconds */
export function duration(seconds) {
  const rounded = Math.round(seconds);
  if (rounded < 90) {
    return `${rounded} s`;
  }
  const minutes = Math.round(seconds / 60);
  if (minutes < 90) {
    return `${minutes} min`;
  }
  const hours = Math.round(seconds / 3600);
  return hours < 48 ? `${hours} h` : `${Math.round(hours / 24)} days`;
}
