using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;

namespace GitOpsKafka.Tests.Support;

/// <summary>Reads single documents of a backup.</summary>
internal static class BackupRepositoryExtensions
{
    extension(BackupRepository repository)
    {
        public async Task<Checkpoint> ReadCheckpointAsync(long sequence, CancellationToken cancellationToken)
        {
            var key = ObjectKeys.Checkpoint(sequence);
            var document = await repository.Store.GetAsync(key, cancellationToken)
                ?? throw Damage.Missing(repository.Location, key);
            var checkpoint = repository.DecodeDocument<Checkpoint>(key, 0, document);
            if (checkpoint.Sequence != sequence)
                throw Damage.Corrupt(repository.Location, key, $"it contains checkpoint {checkpoint.Sequence}");
            return checkpoint with { Hash = Documents.HashOf(document) };
        }
    }
}
