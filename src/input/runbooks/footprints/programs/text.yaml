# Programs that print, compare or convert text.

cat, cut, head, tail, tac, nl, rev, fold, fmt, paste, join, comm, column, expand, tr, wc, od, hexdump, strings:
  source: the man pages of coreutils 9.1, util-linux 2.38 and binutils 2.40
  ignores: any
  examples:
    cat -n a.txt: {}
    cut -c 1-3 a.txt: {}
    head -1 a.txt: {}
    tail -n 2 a.txt: {}

pr, tsort, unexpand, basenc, pathchk:
  source: the man pages of coreutils 9.1
  ignores: any
  examples:
    unexpand -a a.txt: {}

iconv:
  source: iconv(1) of glibc 2.36
  onlyFiles: true
  ignores: -f= --from-code= -t= --to-code= -c -s
  options:
    -o, --output=: { writes: <value> }
  examples:
    iconv -f latin1 -t utf8 -o out a.txt: { writes: [out] }

grep, egrep, fgrep, zgrep, cmp, diff, jq:
  source: the man pages of grep 3.8, gzip 1.12, diffutils 3.8 and jq 1.6
  ignores: any
  examples:
    grep -rn a dir: {}
    diff -u a.txt a.txt: {}
    jq -r .a a.json: {}

basename, dirname, realpath, readlink, seq, expr, bc, numfmt, yes, printenv, envsubst, uuidgen, tput, clear, figlet:
  source: the man pages of coreutils 9.1, bc 1.07, gettext 0.21, uuid-runtime 2.38 and ncurses 6.4, and the usage of figlet
  ignores: any
  examples:
    dirname dir/a.txt: {}
    seq 3: {}

cksum, sum, md5sum, sha1sum, sha224sum, sha256sum, sha384sum, sha512sum, shasum, b2sum:
  source: the man pages of coreutils 9.1 and perl 5.36
  ignores: any
  examples:
    sha256sum a.txt: {}

base64, base32:
  source: base64(1) and base32(1) of coreutils 9.1
  onlyFiles: true
  ignores: -d --decode -i --ignore-garbage -w= --wrap=
  examples:
    base64 -w0 a.txt: {}

sort:
  source: sort(1) of coreutils 9.1
  ignores: any -k= -t= -S= -T=
  options:
    -o, --output=: { writes: <value> }
    --compress-program=: { unknown: true }
  examples:
    sort -rk2 a.txt: {}
    sort -o out a.txt: { writes: [out] }
    sort --out out a.txt: unknown

shuf:
  source: shuf(1) of coreutils 9.1
  ignores: any -n= -i=
  options:
    -o, --output=: { writes: <value> }
  examples:
    shuf -n 1 -o out a.txt: { writes: [out] }

uniq:
  source: uniq(1) of coreutils 9.1
  onlyFiles: true
  writes: <second>
  ignores: -c --count -d --repeated -D -u --unique -i --ignore-case -z -f= --skip-fields= -s= --skip-chars= -w= --check-chars=
  examples:
    uniq -c a.txt: {}
    uniq a.txt out: { writes: [out] }

xxd:
  source: xxd(1) of vim 9.0
  onlyFiles: true
  singleDash: true
  writes: <second>
  ignores: -p -ps -r -u -c= -l= -s= -g=
  afterOperands: []
  examples:
    xxd a.txt -u: unknown
    xxd -p a.txt out: { writes: [out] }

less:
  source: less(1) of 590
  ignores: -E -F -i -I -M -n -N -r -R -S -X -p=
  options:
    -o, -O, --log-file=: { writes: <value> }
  examples:
    less -S a.txt: {}

rg:
  source: rg(1) of ripgrep 13.0
  ignores: any -e= -g=
  options:
    --pre=: { unknown: true }
    --hostname-bin=: { unknown: true }
  examples:
    rg -n a dir: {}
    rg --pre ./filter a: unknown

yq:
  source: yq --help of 4.53, and of the Python program 3.1
  onlyFiles: true
  ignores: -r --unwrapScalar --raw-output -e --exit-status -n --null-input -N --no-doc -P --prettyPrint -C --colors -M --no-colors
    -j --tojson -c -y -Y -0 --nul-output -v -V -o= --output-format= -p= --input-format= -I= --indent=
  options:
    # The expression is optional.
    -i, --in-place, --inplace: { writes: [<files>, <all but first>, <last>] }
  examples:
    yq -r .a a.yaml: {}
    yq -Pi .a=2 a.yaml: { writes: [a.yaml] }
    yq -i a.yaml a.json: { writes: [a.yaml, a.json] }
    yq -i --from-file b.txt a.yaml a.json: unknown
    yq --split-exp .a a.yaml: unknown

minijinja-cli:
  source: https://github.com/mitsuhiko/minijinja/blob/eb17be57/minijinja-cli/src/command.rs
  ignores: --env --strict --trim-blocks --lstrip-blocks -n --no-newline -f= --format= -D= --define= -a= --autoescape= --config-file=
  options:
    -o, --output=: { writes: <value> }
  examples:
    minijinja-cli --env a.txt -o out: { writes: [out] }

fzf:
  source: fzf(1) of 0.38
  ignores: -m --multi -e --exact -i -0 --exit-0 -1 --select-1 --ansi --border --cycle --reverse --tac --no-sort --no-multi -q= --query=
    -f= --filter= -d= --delimiter= -n= --nth= --with-nth= --height= --layout= --prompt= --header= --header-lines= --preview-window=
  examples:
    fzf --multi --filter a: {}
    fzf --preview ./show: unknown

gum:
  source: https://github.com/charmbracelet/gum/tree/4d089f9
  subcommands:
    log:
      ignores: any -l= -t=
      options:
        -o, --file=: { writes: <value> }
    style, format, confirm, choose, input, join: { ignores: any }
  examples:
    gum log --level info done: {}

whiptail, dialog:
  source: whiptail(1) of newt 0.52, and dialog(1) of 1.3
  ignores: --msgbox --infobox --yesno --inputbox --passwordbox --menu --checklist --radiolist --textbox --gauge --clear --defaultno
    --nocancel --scrolltext --separate-output --stdout --title= --backtitle= --yes-button= --no-button= --ok-button= --default-item=
  examples:
    whiptail --title Patching --infobox done 8 40: {}
    dialog --prgbox ./job 8 40: unknown

# An argument in braces or parentheses is code.
Select-Object, Select-String, Sort-Object, Format-Table, Get-Date, Write-Host:
  source: https://github.com/MicrosoftDocs/PowerShell-Docs/tree/27138b21b/reference/7.4/Microsoft.PowerShell.Utility
  singleDash: true
  ignores: -First -Last -Skip -Unique -Property -ExpandProperty -Pattern -NotMatch -SimpleMatch -Quiet -Context -Descending -AutoSize
    -Wrap -Format -ForegroundColor -BackgroundColor -NoNewline
  subcommands:
    '*[{(]*, * *[{(]*, * * *[{(]*, * * * *[{(]*, * * * * *': { unknown: true }
    '*': {}
    '': {}
  examples:
    Write-Host done -ForegroundColor Green: {}
    Sort-Object -Property '{ ./job }': unknown
