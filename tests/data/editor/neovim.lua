-- A user's session in Neovim: a step fails, the quick fix is taken, the step is proved.
-- Run as: nvim --headless -u NONE -l or -S this file; the command and the module come from the environment.
local patience = 100000
local marks = {}

local function say(text) io.stdout:write(text .. "\n") end
local function leave(code) vim.cmd((code == 0 and "qall!" or "cquit!")) end
local function wait_for(what, holds)
  if not vim.wait(patience, holds, 20) then say("gave up waiting for " .. what); leave(1) end
end

vim.cmd("edit " .. vim.fn.fnameescape(vim.env.MODULE_FILE))
local client = vim.lsp.start_client({
  name = "verify",
  cmd = { vim.env.VERIFY, "lsp" },
  root_dir = vim.fn.getcwd(),
  handlers = {
    ["tlaplus/tlaps/proofStepMarkers"] = function(_, params)
      marks = {}
      for _, mark in ipairs(params[2]) do marks[mark.range.start.line + 1] = mark.status end
    end,
  },
})
vim.lsp.buf_attach_client(0, client)
local line = tonumber(vim.env.LINE)
local here = { start = { line = line - 1, character = 0 }, ["end"] = { line = line - 1, character = 0 } }
local document = { uri = vim.uri_from_bufnr(0) }

local function check()
  vim.lsp.buf_request_sync(0, "workspace/executeCommand", {
    command = "tlaplus.tlaps.check-step.lsp", arguments = { document, here },
  }, patience)
end

wait_for("marks", function() return marks[line] == "pending" end)
say("marks")
check()
wait_for("the failing step's diagnostic", function() return #vim.diagnostic.get(0) > 0 end)
say("diagnostic: " .. vim.diagnostic.get(0)[1].code .. " in line " .. vim.diagnostic.get(0)[1].lnum + 1)

local fix
wait_for("the quick fix", function()
  local answers = vim.lsp.buf_request_sync(0, "textDocument/codeAction", {
    textDocument = document, range = here, context = { diagnostics = {} },
  }, patience)
  for _, answer in pairs(answers or {}) do
    for _, action in ipairs(answer.result or {}) do
      if action.kind == "quickfix" and action.edit then fix = action end -- the repair is a command
    end
  end
  return fix ~= nil
end)
say("fix: " .. fix.title)
vim.lsp.util.apply_workspace_edit(fix.edit, "utf-16")
say("text: " .. vim.api.nvim_buf_get_lines(0, line - 1, line, false)[1])
wait_for("the edit to be read", function() return marks[line] == "pending" end)
check()
wait_for("the proof", function() return marks[line] == "proved" end)
say("proved, " .. #vim.diagnostic.get(0) .. " diagnostics")
leave(0)
