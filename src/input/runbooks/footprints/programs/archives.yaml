# Archives and compression. `FILE/../**` stands for an unknown file in the folder of FILE.

gzip, pigz:
  source: gzip(1) of 1.12, and pigz(1) of 2.6
  onlyFiles: true
  slow: true
  reads: <operands>
  writes: <operands>.gz
  deletes: <operands>
  ignores: -1 -2 -3 -4 -5 -6 -7 -8 -9 --fast --best -f --force -q --quiet -v --verbose -n --no-name -p=
  options:
    -k, --keep: { cancels: deletes }
    -c, --stdout: { cancels: [writes, deletes] }
    -t, --test: { cancels: [writes, deletes] }
    -l, --list: { cancels: [writes, deletes] }
    -d, --decompress: { cancels: writes, writes: <operands>/../** }
  examples:
    gzip -9 a.txt: { reads: [a.txt], writes: [a.txt.gz], deletes: [a.txt] }
    gzip -c a.txt: { reads: [a.txt] }
    gzip -d c.txt.gz: { reads: [c.txt.gz], writes: [c.txt.gz/../**], deletes: [c.txt.gz] }

bzip2:
  source: bzip2(1) of 1.0
  onlyFiles: true
  slow: true
  reads: <operands>
  writes: <operands>.bz2
  deletes: <operands>
  ignores: -1 -2 -3 -4 -5 -6 -7 -8 -9 --fast --best -f --force -q --quiet -v --verbose -s --small
  options:
    -k, --keep: { cancels: deletes }
    -c, --stdout: { cancels: [writes, deletes] }
    -t, --test: { cancels: [writes, deletes] }
    -d, --decompress: { cancels: writes, writes: <operands>/../** }
  examples:
    bzip2 -9 a.txt: { reads: [a.txt], writes: [a.txt.bz2], deletes: [a.txt] }
    bzip2 -c a.txt: { reads: [a.txt] }
    bzip2 -d c.txt.bz2: { reads: [c.txt.bz2], writes: [c.txt.bz2/../**], deletes: [c.txt.bz2] }

xz:
  source: xz(1) of xz-utils 5.4
  onlyFiles: true
  slow: true
  reads: <operands>
  writes: <operands>.xz
  deletes: <operands>
  ignores: -1 -2 -3 -4 -5 -6 -7 -8 -9 --fast --best -f --force -q --quiet -v --verbose -0 -e --extreme -T= --threads=
  options:
    -k, --keep: { cancels: deletes }
    -c, --stdout: { cancels: [writes, deletes] }
    -t, --test: { cancels: [writes, deletes] }
    -l, --list: { cancels: [writes, deletes] }
    -d, --decompress: { cancels: writes, writes: <operands>/../** }
  examples:
    xz -9 a.txt: { reads: [a.txt], writes: [a.txt.xz], deletes: [a.txt] }
    xz -c a.txt: { reads: [a.txt] }
    xz -d c.txt.xz: { reads: [c.txt.xz], writes: [c.txt.xz/../**], deletes: [c.txt.xz] }

gunzip, bunzip2, unxz, uncompress:
  source: gunzip(1) of gzip 1.12, bunzip2(1) of bzip2 1.0, and unxz(1) of xz-utils 5.4
  onlyFiles: true
  slow: true
  writes: <operands>/../**
  deletes: <operands>
  ignores: -f --force -q --quiet -v --verbose
  options:
    -k, --keep: { cancels: deletes }
    -c, --stdout: { cancels: [writes, deletes] }
    -t, --test: { cancels: [writes, deletes] }
  examples:
    gunzip c.txt.gz: { writes: [c.txt.gz/../**], deletes: [c.txt.gz] }
    unxz -t c.txt.xz: {}

zcat, bzcat, xzcat, zstdcat:
  source: the man pages of gzip 1.12, bzip2 1.0, xz-utils 5.4 and zstd 1.5
  onlyFiles: true
  ignores: -f --force -q --quiet -v
  examples:
    zcat c.txt.gz: {}

zstd:
  source: zstd(1) of zstd 1.5
  onlyFiles: true
  slow: true
  reads: <operands>
  writes: <operands>.zst
  ignores: -0 -1 -2 -3 -4 -5 -6 -7 -8 -9 -T --threads= --fast --ultra --long -f --force -k --keep -q --quiet -v
  options:
    -o=: { cancels: writes, writes: <value> }
    --rm: { deletes: <operands> }
    -c, --stdout: { cancels: writes }
    -t, --test: { cancels: writes }
    -d, --decompress: { cancels: writes, writes: <operands>/../** }
  examples:
    zstd -19 -T0 --rm a.txt: { reads: [a.txt], writes: [a.txt.zst], deletes: [a.txt] }
    zstd a.txt -o out: { reads: [a.txt], writes: [out] }

# It adds .zip to a name without an extension.
zip:
  source: zip(1) of 3.0
  onlyFiles: true
  slow: true
  singleDash: true
  writes: [<first>, <first>.zip]
  ignores: -r -q -rq -qr -r9 -9r -j -y -u -v -e -er -X -0 -1 -6 -9 -P= -x= --recurse-paths --quiet
  options:
    -TT, --unzip-command=: { unknown: true }
    -m, --move: { deletes: <all but first> }
  examples:
    zip -r out.zip dir: { writes: [out.zip, out.zip.zip] }

unzip:
  source: unzip(1) of 6.0
  onlyFiles: true
  slow: true
  writes: <-d or .>/**
  ignores: -o -n -q -j -u -d= -P=
  afterOperands: [-d]
  options:
    -l: { cancels: writes }
    -t: { cancels: writes }
    -p: { cancels: writes }
  examples:
    unzip -o a.zip -d dir: { writes: [dir/**] }
    unzip -l a.zip: {}
    unzip -o a.zip a.txt -l: unknown
