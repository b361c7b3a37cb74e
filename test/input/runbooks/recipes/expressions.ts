/** Calls of the functions of just and Task. Those in `unknown` are valid, but are not evaluated. */
const rows = (text: string) => text.trim().split(/\n| ; /);

export const JUST_CALLS = {
  known: rows(String.raw`
os() ; os_family() ; lowercase("Cp-A")
trim(" a b ") ; trim_start(" a ") ; trim_end(" a ") ; trim_end_match("a.x.x", ".x") ; trim_end_match("a", "b")
file_name(justfile()) ; file_name(module_file()) ; file_name(module_directory()) ; file_name(absolute_path("a/../b"))
read(justfile_directory() / "node.txt") ; read(invocation_directory() / "node.txt") ; path_exists("mod.just")
file_name(just_executable()) ; file_name(require("sh")) ; file_name(which("sh"))
parent_directory("a/b/c") ; parent_directory("a/b/") ; parent_directory("/a") ; parent_directory("a") ; parent_directory("a//b")
replace("ab", "", "-") ; join("a/", "b") ; zone
`),
  unknown: rows(String.raw`path_exists("absent") ; parent_directory("a/b/.") ; parent_directory(parent_directory(justfile()))`),
};

export const TASK_CALLS = {
  known: rows(String.raw`
OS ; exeExt ; toSlash "a/b" ; env "TIER" ; .PORTS ; toString .NAMES ; trim " a "
coalesce .UNSET "" "a" "b" ; coalesce "" 0 ; empty .UNSET ; empty .NAMES ; empty 0
get .PORTS "api" ; get .PORTS "absent" ; "api" | index .PORTS ; 1 | or 0 ; "a" | and 1
first .NAMES ; rest .NAMES ; initial .NAMES ; reverse .NAMES ; compact (list "a" "" 0 "b") ; uniq (list "b" "a" "b" 1 "1")
uniq (list (list 1) (list 1)) ; rest (list)
cat "a" 1 "b" ; squote "a" 1 ; quote "a" "b\\c" ; print "a" 1 2 "b"
joinPath "a" "b" ; joinPath "a/" "" "/b" ; joinPath "/a/b" "../c" ; joinPath "." "a" ; joinPath "" ""
dir "a/b/c" ; dir "a" ; dir "/a" ; dir "a/b/" ; dir "./a/b" ; dir "a//b" ; dir "../../a" ; base "" ; base "/"
trimSuffix ".x" "a.x.x" ; hasSuffix "-1" "cp-1" ; hasSuffix "cp" "cp-1" ; replace "." "-" "a.b.c" ; replace "" "-" "ab"
regexMatch "^cp-[0-9]$" "cp-1" ; regexMatch "^w" "cp-1"
splitLines "a\r\nb\n" | len ; catLines "a\r\nb\nc" ; splitArgs " a  b" ; splitList "," "" | len
atoi "12" ; atoi "010" ; atoi "1.5" ; atoi "0x10" ; atoi " 1" ; atoi "x" ; int "12" ; int "x" ; add1 "2" ; sub 2 5
int "010" ; add1 "1.5" ; add1 1.5 ; sub "0x10" 1 ; int true ; lt .NINE .TEN ; lt .NINE 10 ; base (dir (joinPath .ROOT_DIR "a" "b"))
lt 9 10 ; lt "9" "10" ; le 2 2 ; gt "b" "a" ; ge "1.9" "1.10" ; gt (atoi "10") 9
`),
  unknown: rows(String.raw`splitArgs "a 'b c'" ; first (list) ; len .PORTS ; dir .ROOT_DIR`),
};
