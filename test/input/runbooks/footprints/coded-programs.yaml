# Examples for the programs whose readers are code. The oracle adds the options of `ignores` to them, and with `any` those of --help.
cp, install:
  ignores: any -v -p -r -a
  examples:
    cp a.txt b.txt: { reads: [a.txt], writes: [b.txt] }
    cp -a dir/ empty/: { reads: [dir/], writes: [empty] }
    cp -a dir/ new/: { reads: [dir/], writes: [new] }
    cp -r dir/. empty/: { reads: [dir/.], writes: [empty/**] }
    cp -t empty a.txt b.txt: { reads: [a.txt, b.txt], writes: [empty] }
    cp -b a.txt b.txt: { reads: [a.txt], writes: [b.txt, b.txt~] }
    cp --parents a.txt empty: unknown
    install -m 600 a.txt empty/: { reads: [a.txt], writes: [empty/a.txt] }
    install -d -m 700 new: { writes: [new] }
mv, rm, ln:
  ignores: any -v -f
  examples:
    mv a.txt empty/: { reads: [a.txt], writes: [empty/a.txt], deletes: [a.txt] }
    rm -r dir a.txt: { deletes: [dir, a.txt] }
    rm --no-preserve-root -r dir: unknown
    ln -s a.txt latest: { writes: [latest] }
    ln -s dir/a.txt latest: { writes: [latest, dir/a.txt] }
touch, chmod, chown, tee, dd:
  ignores: any
  examples:
    touch -d yesterday a.txt: { writes: [a.txt] }
    chmod -R 700 dir: { writes: [dir] }
    chown root a.txt: { writes: [a.txt] }
    tee -a a.txt /dev/null: { writes: [a.txt] }
    dd if=a.txt of=b.txt bs=1M: { writes: [b.txt] }
tar:
  ignores: any -v -p -h -S -k -m --numeric-owner --one-file-system --xattrs --acls --totals --exclude-vcs --exclude= --remove-files -O
  examples:
    tar czf new.tgz dir: { writes: [new.tgz] }
    tar -C dir -cf - .: {}
    tar -cf new.tar --remove-files dir: { writes: [new.tar], deletes: [dir, ./dir] }
    tar -tf a.tar: { reads: [a.tar] }
    tar Cxf empty a.tar: { reads: [a.tar], writes: [empty/**] }
    tar -xPf a.tar -C empty: { reads: [a.tar], writes: [/**] }
    tar -xf a.tar --to-command=sh: unknown
find:
  examples:
    find dir -type f -printf %p: {}
    find dir -name '*.txt' -mtime -7 -delete: { deletes: [dir/**/*.txt] }
    find dir -maxdepth 1 -name '*.txt' -delete: { deletes: [dir/*.txt] }
    find dir ! -name '*.bak' -delete: { deletes: [dir/**] }
    find dir -delete -name '*.bak': { deletes: [dir/**] }
    find dir -type f -exec rm -f {} +: { deletes: [dir/**] }
    find dir -fprint list: { writes: [list] }
    find dir -exec ./tool {} +: unknown
    find -L dir -delete: unknown
sed:
  ignores: any -E -n -s -u -z --posix
  examples:
    sed s/a/b/ a.txt: {}
    sed -i.bak s/a/b/ a.txt: { writes: [a.txt, a.txt.bak] }
    sed 's/a/b/w b.txt' a.txt: { writes: [b.txt] }
    sed -f script a.txt: unknown
    sed --in-place='/srv/other/*' s/a/b/ a.txt: unknown
rsync:
  ignores: any -v -z -c -u -q -H -S -P --inplace --stats --exclude= --delete --remove-source-files -n
  examples:
    rsync -a dir empty/: { reads: [dir], writes: [empty/dir] }
    rsync -a --delete dir/ empty/: { reads: [dir/], writes: [empty/**], deletes: [empty/**] }
    rsync -a --rsync-path='reboot; rsync' dir cp-1:/tmp/: unknown
scp:
  ignores: -p -q -r -C
  examples:
    scp a.txt empty/: { reads: [a.txt], writes: [empty/a.txt] }
    scp a.txt root@cp-1:/etc/: { reads: [a.txt], writes: ['cp-1:/etc/a.txt'], calls: [query] }
    scp cp-1:/etc/hosts .: { reads: ['cp-1:/etc/hosts'], writes: [./hosts], calls: [query] }
curl:
  ignores: any -s -S -f -L -k -v -i -g -G -I -O --compressed --create-dirs -D= -c= --trace= --stderr=
  examples:
    curl -o /dev/null http://127.0.0.1/a: { calls: [query] }
    curl -O --output-dir empty http://127.0.0.1/a: { writes: [empty/a], calls: [query] }
    curl -d '{"text":"done"}' http://127.0.0.1/hooks/ops: { calls: [notice] }
    curl -d '{"text":"done"}' http://127.0.0.1/hooks/reboot: unknown
    curl -d '{"node":"cp-1"}' http://127.0.0.1/hooks/ops: unknown
    curl -X DELETE http://127.0.0.1/api/v2/silence/1: { calls: [notice] }
    curl -d a http://127.0.0.1/reset?next=/metrics/job/a: unknown
    curl -K options http://127.0.0.1/a: unknown
wget:
  ignores: any -q -S -c --spider -o= -P=
  examples:
    wget -t 1 -O - http://127.0.0.1/a: { calls: [query] }
    wget -t 1 -P empty http://127.0.0.1/a: { writes: [empty/a], calls: [query] }
    wget -t 1 http://127.0.0.1: { writes: [index.html], calls: [query] }
    wget -r http://127.0.0.1/a: unknown
sysctl, date, iptables:
  ignores: any
  examples:
    sysctl -n net.ipv4.ip_forward: {}
    sysctl -w net/ipv4/ip_forward=0: { changes: [sysctl net.ipv4.ip_forward 0] }
    sysctl --system: { changes: [sysctl] }
    date -Iseconds: {}
    date -s 12:00: { changes: [clock] }
    iptables -nvL: {}
    iptables -P FORWARD DROP: { changes: [firewall] }
