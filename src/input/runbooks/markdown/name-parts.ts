/** A placeholder that is only a part of a node's name, as in `<worker>.lab.example` or `k8s-<node>`. */

const NAME_BEFORE = /[\w.-]*$/;
const NAME_AFTER = /^[\w.-]*[\w]|^/;

/** The part of a node's name that completes the word around a placeholder. Another word, such as `etcd-<node>`, gets the whole name. */
export function partOfName(node: string, before: string, after: string): string {
  const prefix = NAME_BEFORE.exec(before.slice(-node.length))![0];
  const suffix = NAME_AFTER.exec(after.slice(0, node.length))![0];
  const start = node.startsWith(prefix) ? prefix.length : 0;
  const end = node.endsWith(suffix) ? node.length - suffix.length : node.length;
  return start < end ? node.slice(start, end) : node;
}
