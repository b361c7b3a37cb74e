import { type Grammar, parseBraces, withPlainSpaces } from '../../../source/conf/braces.js';
import type { BalancerSyntax } from '../../../input/read/balancers/detect.js';

/** Top-level blocks (keepalived.conf(5), 2.2). */
const TOP =
  /^(?:global_defs|linkbeat_interfaces|static_\w+|track_group|track_file|interface_up_down_delays|bfd_instance|vrrp_\w+|garp_group|virtual_server(?:_group)?|SSL)$/;
const GRAMMAR: Grammar = {
  lines: true,
  named: /^@/,
  misplaced: (outer, inner) => (TOP.test(inner) && outer !== '{') || (inner === 'real_server' && outer !== 'virtual_server'),
};

/** Other possible first lines: includes, settings before `global_defs`, definitions and host conditions. */
const FIRST = /^(?:include\w?|net_namespace\w*|instance|use_pid_dir|@\S+|\$\w+=)/;
const HELD = /^[ \t]*(?:@\S+[ \t]+)?(?:vrrp_instance|virtual_server)[ \t]+\S[^\n{]*\s*\{/m;

/** A keepalived configuration with a VRRP instance or a virtual server. Its only document is the list of statements. */
export const syntax: BalancerSyntax = {
  name: 'keepalived',
  matches: (first, text) => (TOP.test(first.split(/[\s{]/, 1)[0]!) || FIRST.test(first)) && HELD.test(withPlainSpaces(text)),
  statement: /vrrp_instance +\S/,
  parse: (file, text) => parseBraces(file, text, GRAMMAR),
};
