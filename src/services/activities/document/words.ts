// The words that experiments insert. Like the starter text, they are the same in every language, and make a list in any order.

export const words = ['kiwi', 'taco', 'curry', 'tofu', 'pesto', 'bacon', 'nachos', 'banana', 'muffin', 'quinoa']
