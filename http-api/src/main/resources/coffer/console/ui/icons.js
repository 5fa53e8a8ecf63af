/** Icons of 20 by 20 pixels, in the colour of the text beside them. They say nothing to screen readers. */

import {svg} from 'lit';

const PATHS = {
  bucket: 'M3 5.5h14M4 5.5l1.5 11h9L16 5.5M7 9h6',
  jobs: 'M3 5l1.5 1.5L7 4M3 10l1.5 1.5L7 9M4 15h2M10 5h7M10 10h7M10 15h7',
  key: 'M12.5 7.5a3.5 3.5 0 1 0-3.3 3.5L8 12.5H6.5V14H5v2.5H2.5V14l5.1-5.1M13 6.5h.01',
  users: 'M7.5 9a3 3 0 1 0 0-6 3 3 0 0 0 0 6zM2 17c0-3 2.5-5 5.5-5s5.5 2 5.5 5M13 3.3a3 3 0 0 1 0 5.4M15 12.5c2 .7 3 2.5 3 4.5',
  accounts: 'M2.5 17h15M4 17V3.5h7V17M11 8h5v9M6.5 6.5h2M6.5 9.5h2M6.5 12.5h2M13.5 11h.01M13.5 14h.01',
  audit: 'M5 2.5h7l3.5 3.5v11.5h-11zM7.5 9h5M7.5 12h5M7.5 15h3',
  cluster: 'M3 3.5h14v5H3zM3 11.5h14v5H3zM6 6h.01M6 14h.01M9 6h5M9 14h5',
  lab: 'M7.5 3h5M8.5 3v5L4 16.5h12L11.5 8V3M6.3 12.5h7.4',
  folder: 'M2.5 5h5l1.5 2h8.5v9h-15z',
  file: 'M5 2.5h6.5L15 6v11.5H5zM11.5 2.5V6H15',
  upload: 'M10 13V3.5M6.5 7L10 3.5 13.5 7M3.5 13v3.5h13V13',
  download: 'M10 3.5V13M6.5 9.5L10 13l3.5-3.5M3.5 13v3.5h13V13',
  plus: 'M10 4v12M4 10h12',
  close: 'M5 5l10 10M15 5L5 15',
  refresh: 'M16 10a6 6 0 1 1-2-4.5M16 3v3.5h-3.5',
  theme: 'M10 3a7 7 0 1 0 0 14zM10 3a7 7 0 0 1 0 14',
  leave: 'M8 3.5H3.5v13H8M12 6.5l3.5 3.5-3.5 3.5M7 10h8.5',
  warning: 'M10 3L2.5 16.5h15zM10 8v4M10 14.3h.01',
  search: 'M8.5 14a5.5 5.5 0 1 0 0-11 5.5 5.5 0 0 0 0 11zM12.5 12.5L17 17',
  copy: 'M7 7h9.5v9.5H7zM13 7V3.5H3.5V13H7',
  help: 'M10 17.5a7.5 7.5 0 1 0 0-15 7.5 7.5 0 0 0 0 15zM7.8 8a2.2 2.2 0 1 1 3.3 1.9c-.7.4-1.1.8-1.1 1.6M10 14.2h.01',
  more: 'M5 10h.01M10 10h.01M15 10h.01',
};

/** @param {keyof typeof PATHS} name */
export function icon(name) {
  return svg`<svg class="icon" viewBox="0 0 20 20" aria-hidden="true"><path d=${PATHS[name]}></path></svg>`;
}

/** @typedef {keyof typeof PATHS} Icon */
