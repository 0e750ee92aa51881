// Puts the page's editor and board into the room that its fragment names.

const room = new URLSearchParams(location.hash.slice(1)).get('room') ?? ''
for (const element of document.querySelectorAll('swarm-editor, swarm-board')) element.setAttribute('room', room)
