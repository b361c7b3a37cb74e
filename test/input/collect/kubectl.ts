/** A stub of kubectl. It logs its arguments and responds with the file that is named after the request. */
export const KUBECTL = `#!/bin/sh
cd "\${0%/*}"
echo "$*" >> calls
case "$1 $2" in
  'get --raw') key=\${3%/proxy/configz}; key=\${key##*/} ;;
  'get configmaps') exit 0 ;;
  get*) key=$2 ;;
  *) key=$1 ;;
esac
if [ -f "$key.error" ]; then cat "$key.error" >&2; exit 1; fi
if [ -f "$key" ]; then cat "$key"; else echo '{"items":[]}'; fi
`;
