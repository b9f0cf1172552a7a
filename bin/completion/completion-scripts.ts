/** Shell completion scripts. Each calls `rackwright complete` and falls back to file names when it returns nothing. */
export const completionScripts = {
  bash: `# bash completion for rackwright. To load it in every session:
#   rackwright completion bash > ~/.local/share/bash-completion/completions/rackwright
_rackwright() {
  local IFS=$'\\n'
  COMPREPLY=($("\${COMP_WORDS[0]}" complete -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null | cut -f 1))
}
complete -o default -F _rackwright rackwright
`,
  zsh: `#compdef rackwright
# zsh completion for rackwright. To load it in every session, save it in your fpath:
#   rackwright completion zsh > "\${fpath[1]}/_rackwright"
_rackwright() {
  local -a found
  found=("\${(@f)$("\${words[1]}" complete -- "\${(@)words[2,CURRENT]}" 2>/dev/null)}")
  found=("\${(@)found//:/\\\\:}")
  found=("\${(@)found/$'\\t'/:}")
  if [[ -n "\${found[1]}" ]]; then _describe 'rackwright' found; else _files; fi
}
if [[ "\${funcstack[1]}" = _rackwright ]]; then _rackwright "$@"; else compdef _rackwright rackwright; fi
`,
  fish: `# fish completion for rackwright. To load it in every session:
#   rackwright completion fish > ~/.config/fish/completions/rackwright.fish
function __rackwright_complete
  set -l words (commandline -opc) (commandline -ct)
  $words[1] complete -- $words[2..-1] 2>/dev/null
end
complete -c rackwright -a '(__rackwright_complete)'
`,
} as const;

export type Shell = keyof typeof completionScripts;
export const shells = Object.keys(completionScripts) as readonly Shell[];
