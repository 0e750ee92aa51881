// CodeMirror extension that shows the marker of a task as a checkbox, which the caret treats as one character.

import { insertNewlineContinueMarkup } from '@codemirror/lang-markdown'
import { syntaxTree } from '@codemirror/language'
import { type EditorState, type Extension, Prec } from '@codemirror/state'
import { type Command, Decoration, EditorView, keymap, ViewPlugin, type ViewUpdate, WidgetType } from '@codemirror/view'
import { boxAtStartOf, isChecked, setTask } from './markdown-task-box.ts'

/** The checkbox replaces the text between `from` and `to`. That includes a bullet, but not a number. */
interface Task {
  readonly from: number
  readonly to: number
  readonly boxFrom: number
  readonly isDone: boolean
  readonly text: string
}

function tasksBetween(state: EditorState, from: number, to: number): Task[] {
  const tasks: Task[] = []
  syntaxTree(state).iterate({
    from,
    to,
    enter(mark) {
      if (mark.name !== 'ListMark') return mark.name !== 'Paragraph' && mark.name !== 'Task'
      const line = state.doc.lineAt(mark.to)
      const boxFrom = mark.to + state.sliceDoc(mark.to, line.to).search(/\S|$/)
      const box = boxAtStartOf(state.sliceDoc(boxFrom, line.to))
      // The checkbox appears once the space after the box is typed.
      if (box === null || boxFrom + box.length === line.to || mark.node.nextSibling?.name === 'CodeBlock') return false
      const end = boxFrom + box.length + 1
      const start = mark.matchContext(['BulletList', 'ListItem']) ? mark.from : boxFrom
      tasks.push({ from: start, to: end, boxFrom, isDone: isChecked(box), text: state.sliceDoc(end, line.to) })
      return false
    },
  })
  return tasks
}

function tasksOnLines(state: EditorState, from: number, to = from): Task[] {
  return tasksBetween(state, state.doc.lineAt(from).from, state.doc.lineAt(to).to)
}

class Checkbox extends WidgetType {
  readonly #task: Task
  readonly #isDisabled: boolean

  constructor(task: Task, isDisabled: boolean) {
    super()
    this.#task = task
    this.#isDisabled = isDisabled
  }

  /** The label around the input enlarges the area that a finger can tap. */
  toDOM(view: EditorView): HTMLElement {
    const label = Object.assign(document.createElement('label'), { className: 'md-task' })
    const input = Object.assign(document.createElement('input'), { type: 'checkbox', tabIndex: -1 })
    label.append(input)
    // The caret stays where it is, and a phone does not open its keyboard.
    label.addEventListener('mousedown', event => event.preventDefault())
    input.addEventListener('change', () => {
      const [task] = tasksOnLines(view.state, view.posAtDOM(label))
      if (task !== undefined) view.dispatch(setTask(view.state, task.boxFrom, input.checked))
    })
    this.updateDOM(label)
    return label
  }

  override updateDOM(label: HTMLElement): boolean {
    const { isDone, text } = this.#task
    Object.assign(label.firstChild!, { checked: isDone, disabled: this.#isDisabled, ariaLabel: text.trim() || '…' })
    return true
  }
}

function decorateVisible({ state, viewport }: EditorView) {
  return Decoration.set(
    tasksBetween(state, viewport.from, viewport.to).map(task =>
      Decoration.replace({ widget: new Checkbox(task, state.readOnly) }).range(task.from, task.to),
    ),
  )
}

const checkboxes = ViewPlugin.define(
  view => ({
    decorations: decorateVisible(view),
    update({ docChanged, viewportChanged, startState, state, view }: ViewUpdate) {
      const isReparsed = syntaxTree(startState) !== syntaxTree(state)
      if (docChanged || viewportChanged || isReparsed || startState.readOnly !== state.readOnly)
        this.decorations = decorateVisible(view)
    },
  }),
  {
    decorations: ({ decorations }) => decorations,
    provide: plugin => EditorView.atomicRanges.of(view => view.plugin(plugin)?.decorations ?? Decoration.none),
  },
)

/** Checks the tasks on the selected lines, or unchecks them if all are done. */
const toggleTasks: Command = view => {
  const { state } = view
  const tasks = tasksOnLines(state, state.selection.main.from, state.selection.main.to)
  const areDone = tasks.every(({ isDone }) => isDone)
  view.dispatch(...tasks.map(({ boxFrom }) => setTask(state, boxFrom, !areDone)))
  return tasks.length > 0
}

function taskBeforeCaret(state: EditorState): Task | undefined {
  const { empty, head } = state.selection.main
  return empty && !state.readOnly ? tasksOnLines(state, head).find(({ to }) => to <= head) : undefined
}

/** CodeMirror's own command would replace the hidden marker with as many spaces. */
const deleteCheckbox: Command = view => {
  const task = taskBeforeCaret(view.state)
  if (task?.to !== view.state.selection.main.head) return false
  view.dispatch({ changes: { from: task.from, to: task.to }, userEvent: 'delete' })
  return true
}

/** CodeMirror's own command repeats the box only after a bullet, and only if it holds a single character. */
const continueTasks: Command = view => {
  const task = taskBeforeCaret(view.state)
  if (task === undefined) return false
  if (task.text === '') {
    // Without its box, the task is an empty list item, for which Enter ends the list.
    view.dispatch({ changes: { from: task.boxFrom, to: task.to }, userEvent: 'delete' })
    return false
  }
  // It also strips the spaces before the caret, without which the box would turn back into text.
  const isAtStart = view.state.selection.main.head === task.to
  if (!insertNewlineContinueMarkup(view)) return false
  if (taskBeforeCaret(view.state) === undefined) view.dispatch(view.state.replaceSelection('[ ] '))
  if (isAtStart) view.dispatch({ changes: { from: task.to - 1, insert: ' ' } })
  return true
}

export const markdownCheckboxes: Extension = [
  checkboxes,
  Prec.highest(
    keymap.of([
      { key: 'Mod-Enter', run: toggleTasks },
      { key: 'Backspace', run: deleteCheckbox },
      { key: 'Enter', run: continueTasks },
    ]),
  ),
]
