# Programs that list, create, edit or remove files.

ls, stat, du, df, which, whereis, namei, lsattr, getfacl:
  source: the man pages of coreutils 9.1, debianutils 5.7, util-linux 2.38, e2fsprogs 1.47 and acl 2.3
  ignores: any
  examples:
    ls -la dir: {}
    df -h .: {}

file:
  source: file(1) of 5.44
  onlyFiles: true
  ignores: -b --brief -i --mime --mime-type -L --dereference -s -z -k
  examples:
    file -b a.txt: {}

tree:
  source: tree(1) of 2.1
  onlyFiles: true
  ignores: -a -d -f -h -p -u -g -s -C -D --du -L= -I= -P=
  options:
    -o=: { writes: <value> }
  examples:
    tree -L 2 dir: {}

# These replace nothing.
mkdir, mktemp, sync:
  source: mkdir(1), mktemp(1) and sync(1) of coreutils 9.1
  changes: caches
  ignores: any
  examples:
    mkdir -p new/folder: { changes: [caches] }
    mktemp -d: { changes: [caches] }

rmdir, unlink:
  source: rmdir(1) and unlink(1) of coreutils 9.1
  onlyFiles: true
  deletes: <operands>
  ignores: -v --verbose --ignore-fail-on-non-empty
  examples:
    rmdir empty: { deletes: [empty] }
    unlink a.txt: { deletes: [a.txt] }

# These destroy the content of a file, whatever its name, so they count as deletions too.
shred:
  source: shred(1) of coreutils 9.1
  onlyFiles: true
  slow: true
  writes: <operands>
  deletes: <operands>
  ignores: -f --force -v --verbose -x --exact -z --zero -n= --iterations= -s= --size= -u --remove
  examples:
    shred -u a.txt: { writes: [a.txt], deletes: [a.txt] }

truncate:
  source: truncate(1) of coreutils 9.1
  onlyFiles: true
  writes: <operands>
  deletes: <operands>
  ignores: -c --no-create -s= --size= -r= --reference=
  examples:
    truncate -s 0 a.txt: { writes: [a.txt], deletes: [a.txt] }

fallocate:
  source: fallocate(1) of util-linux 2.38
  onlyFiles: true
  writes: <operands>
  ignores: -l= --length= -o= --offset= -n -v -x -z
  examples:
    fallocate -l 1K out: { writes: [out] }

sponge:
  source: sponge(1) of moreutils 0.67
  onlyFiles: true
  writes: <operands>
  ignores: -a
  examples:
    sponge a.txt: { writes: [a.txt] }

chgrp:
  source: chgrp(1) of coreutils 9.1
  onlyFiles: true
  writes: <all but first>
  ignores: -R --recursive -c -f -h -v
  examples:
    chgrp -R root dir: { writes: [dir] }

# A mode such as +i cannot be distinguished from a file.
chattr:
  source: chattr(1) of e2fsprogs 1.47
  onlyFiles: true
  writes: <operands>
  ignores: -R -V -f -i -a
  examples:
    chattr -i a.txt: { writes: [a.txt] }

# The commands of an editor can write other files, or start a shell.
ed, ex, emacs:
  source: ed(1) of 1.19, and ex(1) of vim 9.0
  writes: <operands>
  unknown: true
  examples:
    ed a.txt: unknown

# With -p0, a patch that is applied in / can name any file.
patch:
  source: patch(1) of 2.7
  onlyFiles: true
  writes: [<first or ./**>, <first>.orig, <first>.rej]
  ignores: -p= --strip= -b --backup -f --force -t --batch -l -N --forward -R --reverse -s --silent -u --verbose -F= --fuzz=
  options:
    -i, --input=: {}
    -d, --directory=: { writes: <value>/** }
    --dry-run: { cancels: writes }
    -e, --ed: { unknown: true }
  examples:
    patch -p1 -i a.diff: { writes: [./**] }
    patch -i a.diff a.txt: { writes: [a.txt, a.txt.orig, a.txt.rej] }
    patch --dry-run -p1 -i a.diff: {}

split:
  source: split(1) of coreutils 9.1
  onlyFiles: true
  reads: <first>
  writes: <second or x>*
  ignores: -b= --bytes= -l= --lines= -n= --number= -a= -d --verbose
  options:
    --filter=: { unknown: true }
  examples:
    split -l 1 a.txt part-: { reads: [a.txt], writes: [part-*] }

csplit:
  source: csplit(1) of coreutils 9.1
  onlyFiles: true
  reads: <first>
  writes: <--prefix or xx>*
  ignores: -k --keep-files -s --quiet -z --elide-empty-files -n= --digits=
  options:
    -f, --prefix=: {}
  examples:
    csplit -f part- a.txt 1: { reads: [a.txt], writes: [part-*] }

mkfifo, link:
  source: mkfifo(1) and link(1) of coreutils 9.1
  onlyFiles: true
  writes: <operands>
  ignores: -m= --mode=
  examples:
    mkfifo out: { writes: [out] }
