import { hash } from 'node:crypto';

/** SHA-256 in hexadecimal digits. Unlike with `fnv1a`, no one can make up other content with the same digest. */
export const digestOf = (content: string | Uint8Array): string => hash('sha256', content);
