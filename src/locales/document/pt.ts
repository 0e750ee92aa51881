// Brazilian Portuguese texts of all elements that show a shared document.

import type { DocumentTexts } from './texts.ts'

export const pt: DocumentTexts = {
  opening: 'Abrindo…',
  couldNotOpen: 'Não foi possível abrir',
  badLength: (field, least, most, got) => `${field}: esperavam-se de ${least} a ${most} caracteres, mas há ${got}`,
  badOwner: 'owner: esperava-se uma chave pública de 64 dígitos hexadecimais',
  badPermit: 'permit: a permissão de escrita não é válida para este documento',
  syncStatus: {
    noRoom: () => 'Só neste navegador',
    offline: () => 'Sem conexão: as alterações serão enviadas depois',
    alone: () => 'Não há mais ninguém aqui',
    onlyReaders: () => 'Só há leitores aqui: esta cópia pode estar desatualizada',
    syncing: () => 'Sincronizando…',
    synced: others => (others === 1 ? 'Sincronizado com outra pessoa' : `Sincronizado com outras ${others} pessoas`),
  },
  receivedPercent: percent => `${percent} %`,
  storageStatus: { opening: 'Abrindo…', saving: 'Salvando…', saved: 'Salvo', memory: 'Não salvo' },
  storageError: {
    missing: 'Este navegador não pode salvar dados desta página. Salve uma cópia antes de fechar a aba.',
    blocked: 'Outra aba impede que este documento seja salvo. Haverá uma nova tentativa.',
    full: 'O disco está cheio. As novas alterações existem só nesta aba até haver espaço.',
    damaged: 'Parte dos dados salvos está danificada e não pôde ser lida. O resto foi carregado.',
    failed: 'Não foi possível salvar. Haverá uma nova tentativa.',
  },
  unauthorizedEdit: 'Uma alteração de alguém sem permissão de escrita foi rejeitada.',
  notShared: 'Você não tem permissão de escrita: suas alterações não são compartilhadas.',
  incompatiblePeer:
    'Um par usa uma versão mais nova desta página, e aqui não é possível ler as edições dele. Recarregue a página.',
  documentTooLarge:
    'O documento atingiu o tamanho máximo: não foi possível adicionar algumas alterações de outras pessoas.',
  editTooLarge:
    'Sua alteração é grande demais para ser compartilhada. Desfaça-a e recarregue a página para que as outras pessoas voltem a receber suas alterações.',
  maliciousPeer: 'Um par enviou dados inválidos e foi desconectado. O documento não foi alterado.',
  readOnly: 'Somente leitura',
  noWritePermission: 'Somente leitura: o proprietário não deu permissão de escrita a você',
  canWrite: 'pode escrever',
  collaborators: 'Pessoas neste documento',
  you: 'você',
  unnamed: 'Convidado',
  moreCollaborators: count => `e mais ${count}`,
  joined: name => `${name} entrou.`,
  left: name => `${name} saiu.`,
  yourName: 'Seu nome',
  saveName: 'Salvar',
  undo: 'Desfazer',
  redo: 'Refazer',
  tools: 'Ferramentas',
  invite: 'Convidar',
  versions: 'Versões',
  versionsHint:
    'As versões são salvas neste navegador. Restaurar uma delas é uma nova alteração e mantém o que outros escrevem enquanto isso.',
  noVersions: 'Nenhuma versão foi salva ainda.',
  versionName: 'Nome da versão',
  saveVersion: 'Salvar esta versão',
  versionSaved: name => `Versão “${name}” salva.`,
  currentVersion: 'Versão atual',
  beforeRestoring: name => `Antes de restaurar “${name}”`,
  restoreVersion: 'Restaurar',
  versionRestored: name => `Versão “${name}” restaurada.`,
  deleteVersion: 'Excluir',
}
