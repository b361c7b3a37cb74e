import { resolve } from '../../source/paths.js';

export const folderOf = (path: string): string => (path.includes('/') ? path.slice(0, path.lastIndexOf('/')) || '/' : '.');
export const joinPath = (folder: string, path: string): string => resolve('', path.startsWith('/') ? path : `${folder}/${path}`) || '.';
