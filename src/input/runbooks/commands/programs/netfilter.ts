/** Programs that change firewall rules or connection tracking. They are not simulated, but rules check for them. */
import { parseArguments } from '../flags.js';
import { type Program, READ_ONLY, tagged, UNKNOWN } from '../program.js';

export const iptables: Program = (words) => {
  const { has } = parseArguments(words, 't|table= F|flush L|list S|list-rules n v w');
  return has('list', 'list-rules') ? READ_ONLY : tagged(UNKNOWN, { 'flushes-firewall': has('flush') });
};

export const iptablesSave: Program = (words) => (parseArguments(words, 't|table= c|counters').unknown.length === 0 ? READ_ONLY : UNKNOWN);

export const iptablesRestore: Program = (words) =>
  tagged(UNKNOWN, { 'flushes-firewall': !parseArguments(words, 'n|noflush t|test c v w').has('noflush', 'test') });

export const nft: Program = (words) => {
  const statement = parseArguments(words, '').operands.join(' ');
  return /^list [^;\n]*$/.test(statement)
    ? READ_ONLY
    : tagged(UNKNOWN, { 'flushes-firewall': /(?:^|[;\n] *)flush ruleset/.test(statement) });
};

export const firewallCmd: Program = (words) =>
  tagged(UNKNOWN, { 'flushes-firewall': parseArguments(words, 'complete-reload|reload').has('reload') });

export const conntrack: Program = (words) => {
  const { has } = parseArguments(words, 'D|delete F|flush L|dump S|stats C|count');
  return has('dump', 'stats', 'count') && !has('delete', 'flush')
    ? READ_ONLY
    : tagged(UNKNOWN, { 'deletes-conntrack-entries': has('delete', 'flush') });
};

export const ipvsadm: Program = (words) => (parseArguments(words, 'L|l|list n').has('list') ? READ_ONLY : UNKNOWN);
