/** The host names in the sentences and cells of a runbook for people, such as `worker-1` in "Repeat this for worker-1". */
import { roleInHostName } from '../../runbooks/host-roles.js';

const CODE_BLOCK = /^[ \t]*(```|~~~)[^]*?^[ \t]*\1/gm;
/** A word in lower case that ends in a small number, with or without a domain. A path or a link is no such word. */
const NUMBERED_WORD = /(?<![\w./#=$<-])[a-z][a-z\d-]{0,40}?[a-z]-?\d{1,3}(?:(?:\.[a-z][a-z\d-]*){2,5})?(?![\w/>-]|\.\w)/g;
/** Static Pods have the name of their node as a suffix. */
const POD_NAME = /^(?:etcd|kube-[a-z]+)-\D/;

const isHostName = (word: string): boolean => !POD_NAME.test(word) && (roleInHostName(word) !== undefined || /node-?\d/.test(word));

export const hostsInProse = (text: string): string[] =>
  [...new Set(text.replaceAll(CODE_BLOCK, '').match(NUMBERED_WORD))].filter(isHostName);
