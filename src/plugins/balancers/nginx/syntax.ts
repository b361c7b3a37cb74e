import { type Grammar, parseBraces, withPlainSpaces } from '../../../source/conf/braces.js';
import type { BalancerSyntax } from '../../../input/read/balancers/detect.js';

/**
 * Blocks that cannot contain `upstream` or `server` blocks (nginx.org, ngx_stream_core_module and ngx_stream_upstream_module, "Context").
 */
const CLOSED = /^(?:upstream|server|events|map|split_clients|geo|types)$/;
const TOP = /^(?:events|http|stream|mail)$/;
const GRAMMAR: Grammar = {
  lines: false,
  named: /^(?:server|listen|include|set)$/,
  misplaced: (outer, inner) => TOP.test(inner) || (CLOSED.test(outer) && /^(?:upstream|server)$/.test(inner)),
};

/** Directives that a configuration or an included part of one begins with. */
const FIRST =
  /^(?:user|worker_\w+|error_log|pid|include|load_module|events|http|stream|upstream|server|map|log_format|daemon|env|pcre_jit|thread_pool|geo|limit_conn_zone|resolver|split_clients|proxy_\w+)\b(?!\s*[:=])/;
/** Signs of TCP load balancing. `http` has `upstream` too, but its `proxy_pass` takes a URL. */
const STREAM = /^[ \t]*(?:stream|upstream[ \t]+[\w.-]+)\s*\{|\bproxy_pass\s+[^\s;:]+(?::\d+)?;/m;

/** An nginx configuration that balances connections, or an included part of one. Its only document is the list of directives. */
export const syntax: BalancerSyntax = {
  name: 'nginx',
  matches: (first, text) => FIRST.test(first) && STREAM.test(withPlainSpaces(text)),
  statement: /stream *\{/,
  parse: (file, text) => parseBraces(file, text, GRAMMAR),
};
