using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// The branch as one incarnation of the reconciler reads it, with the product's own search for files and its validation
/// against the live resources. Only the access to Git is replaced.
/// </summary>
internal sealed class ValidatedSource : IDesiredSource
{
    private readonly InMemoryRepository _repository;
    private readonly RevisionSequence _sequence;
    private readonly ManifestReading _reading;
    private readonly SourceReader _files;
    private Revision? _last;
    private Revision? _lastValid;

    public ValidatedSource(InMemoryRepository repository, RevisionSequence sequence, WatchCaches caches)
    {
        _repository = repository;
        _sequence = sequence;
        _reading = ReconcilerServices.CreateReading(caches);
        _files = new SourceReader(new GitSourceOptions(), _reading);
    }

    public ResourceKey Key => InMemoryRepository.Source;

    public async Task<Revision> ReadAsync(CancellationToken cancellationToken)
    {
        if (_last?.Commit.Sha != _repository.Head)
        {
            var head = Read(_repository.Head);
            _lastValid = head.IsValid ? head : _lastValid ?? ReadLastActive();
            _last = head.IsValid ? head : head with { LastValid = _lastValid };
        }

        await _repository.TransferAsync(cancellationToken);
        return _last!;
    }

    /// <summary>Reads the commit that was active before a restart.</summary>
    private Revision? ReadLastActive()
    {
        var active = _repository
            .HistoryOf(_repository.Head)
            .Select(past => past.Commit.Sha)
            .FirstOrDefault(sha => sha == _sequence.LastUsedSha || sha == _sequence.LastReportedSha);
        return active is not null && active != _repository.Head && Read(active) is { IsValid: true } revision
            ? revision
            : null;
    }

    private Revision Read(string sha)
    {
        var (push, history) = (_repository.PushOf(sha), _repository.HistoryOf(sha));
        var content = _files.Read([new MemoryEntry(push.Files)], isTrusted: true, CancellationToken.None);
        var commit = history[0].Commit with { Sequence = _sequence.Next(sha, push.CommitCount) };
        var revision = _reading.Assemble(commit, content.Files) with
        {
            History = history,
            Replaces = push.IsForced ? history[1].Commit.Sha : null,
        };
        return content.Errors.Count == 0
            ? revision
            : revision with
            {
                Resources = revision.Resources.Clear(),
                Errors = [.. content.Errors, .. revision.Errors],
            };
    }
}
