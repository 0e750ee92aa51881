// Brazilian Portuguese texts of <swarm-files>.

import type { FilesTexts } from './texts.ts'

export const pt: FilesTexts = {
  title: 'Arquivos',
  hint: 'Solte aqui arquivos para todos na sala. Você pode sair assim que outra pessoa os tiver.',
  choose: 'Escolher arquivos',
  none: 'Ninguém compartilhou um arquivo ainda.',
  reading: (name, percent) => `Lendo ${name}: ${percent}`,
  failed: name => `Não foi possível ler ${name}. Escolha-o de novo.`,
  withdrawn: name => `Você não compartilha mais ${name}: ele foi alterado, movido ou excluído. Escolha-o de novo.`,
  tooLarge: (name, sizeMax) => `${name} é grande demais. Um arquivo pode ter até ${sizeMax}.`,
  copies: (count, memberCount) => `${count} de ${memberCount} pessoas têm`,
  everybody: 'todos têm',
  onlyYou: 'só você tem',
  waiting: 'ninguém aqui tem o arquivo inteiro',
  progress: name => `Progresso de ${name}`,
  complete: name => `${name} está completo.`,
  forged: names => `Partes falsas foram rejeitadas. Vieram de ${names}.`,
  unnamed: 'um convidado',
  download: 'Baixar',
  save: 'Salvar',
  cancel: 'Cancelar',
  remove: 'Remover',
}
