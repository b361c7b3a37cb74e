import { resolve } from '../../source/paths.js';

export const joinPath = (folder: string, path: string): string => resolve('', path.startsWith('/') ? path : `${folder}/${path}`) || '.';
