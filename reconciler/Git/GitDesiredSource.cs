using System.Diagnostics.CodeAnalysis;
using GitOpsKafka.Clients.Git;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Reconciler.Git.Fetching;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Git.Protocol;
using GitOpsKafka.Reconciler.Git.Signing;
using GitOpsKafka.Reconciler.Git.Ssh;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Tracks a path in one branch, tag or commit of a Git repository. Each poll queries the server for the tip. Only if
/// the tip has moved is it fetched into a bare copy and its tree read, without a checkout. The reasons of its
/// <see cref="DesiredSourceException"/> are in <see cref="GitReason"/>. Thread-safe: reads run one at a time.
/// </summary>
public sealed class GitDesiredSource : IDesiredSource, IDisposable
{
    private const string LastReadReference = "refs/gitopskafka/read";

    private readonly GitSourceOptions _options;
    private readonly GitUrl _url;
    private readonly CommitReader _reader;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly GitThread _thread;
    private readonly SemaphoreSlim _readLock = new(1);
    private readonly CancellationTokenSource _closing = new();
    private readonly RevisionSequence _sequence;
    private readonly FetchDepth _depth;
    private readonly TipSelector _selector;
    private readonly RollbackGuard _guard;
    private LocalCopy? _copy;
    private RemoteTip? _lastTip;
    private volatile Revision? _lastRevision;

    /// <exception cref="OptionsValidationException">
    /// The options are inconsistent, for example because the URL contains credentials.
    /// </exception>
    public GitDesiredSource(
        IOptions<GitSourceOptions> options,
        ManifestReading reading,
        RevisionSequence sequence,
        TimeProvider time,
        ILogger<GitDesiredSource> logger
    )
    {
        (_options, _time, _logger) = (options.Value, time, logger);
        // Validate even if the host did not do so at startup, because no message may contain a URL with credentials.
        if (new GitSourceConsistencyValidator().Validate(null, _options) is { Failed: true, Failures: var failures })
            throw new OptionsValidationException(Options.DefaultName, typeof(GitSourceOptions), failures);
        _url = GitUrl.Parse(_options.Url);
        Key = ResourceKey.Of("GitSource", _options.Namespace, _options.Name ?? _url.Name);
        _selector = new TipSelector(_options, _url);
        _guard = new RollbackGuard(_options, sequence);
        _reader = new CommitReader(Key, _url.Text, _options, reading, sequence, logger)
        {
            ClosingToken = _closing.Token,
            Guard = _guard,
        };
        _thread = new GitThread("git " + Key.Name);
        _sequence = sequence;
        _depth = new FetchDepth(_options.FetchDepth);
    }

    /// <inheritdoc/>
    public ResourceKey Key { get; }

    /// <summary>
    /// Returns the credentials and trusted keys for one poll. If null, they are read from the files that the options
    /// name.
    /// </summary>
    internal Func<CancellationToken, Task<GitAccess>>? AccessProvider { get; init; }

    /// <summary>
    /// Limits how many sources parse manifests concurrently, because there is memory for only a few. All sources share
    /// it, and a source holds no slot while it waits for a server. Null for no limit.
    /// </summary>
    internal SemaphoreSlim? ReadSlots { get; init; }

    /// <summary>
    /// Whether the local copy is kept for the next start. The copy of a repository that is no longer tracked would only
    /// waste disk space.
    /// </summary>
    internal bool KeepsCopy { get; set; } = true;

    public async Task<Revision> ReadAsync(CancellationToken cancellationToken)
    {
        await _readLock.WaitAsync(cancellationToken);
        using var stall = new StallTimer(_options.Timeout, _time);
        using var linkedCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, stall.Token);
        var token = linkedCancellation.Token;
        try
        {
            var access = AccessProvider is null ? GitAccess.Read(_url, _options) : await AccessProvider(token);
            return await _thread.RunAsync(() => Poll(access, stall, token), token);
        }
        catch (OperationCanceledException cancellation)
            when (stall.HasExpired && !cancellationToken.IsCancellationRequested)
        {
            throw new DesiredSourceException(
                GitReason.Timeout,
                $"{_url.Text}: no data was received for {_options.Timeout.TotalSeconds:0.#} s: "
                    + "check the network and the server, or raise Timeout",
                cancellation
            );
        }
        finally
        {
            _readLock.Release();
        }
    }

    /// <summary>Parses the last commit that the previous process has read. Most of its files are unchanged.</summary>
    public async Task PrepareAsync(CancellationToken cancellationToken)
    {
        try
        {
            await _thread.RunAsync(ParseLastRead, cancellationToken);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            // The first read reports or repairs whatever is wrong with the local copy.
            _logger.CopyNotPrepared(_url.Text, failure.Message);
        }
    }

    /// <summary>
    /// Unlocks the local copy after the running work, and waits up to one second for that. Call it after the last read.
    /// </summary>
    [SuppressMessage("Usage", "VSTHRD002", Justification = "The Git thread has no synchronization context.")]
    public void Dispose()
    {
        // The service container disposes a service once for each type that it is registered as.
        if (_closing.IsCancellationRequested)
            return;
        _closing.Cancel();
        Task.WaitAny([_thread.RunAsync(ReleaseCopy, CancellationToken.None)], TimeSpan.FromSeconds(1));
        _closing.Dispose();
        _readLock.Dispose();
    }

    private Revision Poll(GitAccess access, StallTimer stall, CancellationToken cancellationToken)
    {
        // The client runs the timer only while it waits for the server.
        stall.Stop();
        using var server =
            _url.Transport is GitTransport.Local
                ? null
                : new UploadPackClient(_url, () => Connect(access), _selector.NeedsTag, stall, cancellationToken);
        var tip = _selector.Select(server?.List().Refs ?? NativeRefs.List(_url));
        if (_reader.IsRetryable)
            _lastRevision = null;
        if (_lastRevision is not { } last || tip != _lastTip || access.Signers?.Text != _reader.Signers?.Text)
            return Update(tip, new TipFetch(_url, server, cancellationToken), access.Signers, cancellationToken);
        _logger.CommitUnchanged(_url.Text, tip.Name, last.Commit.Sha);
        return last;
    }

    private bool ParseLastRead()
    {
        _copy ??= LocalCopy.Acquire(_options.CacheDirectory, _url);
        if (!_copy.HasPacks)
            return false;
        using var repository = _copy.Open();
        if (repository.Lookup<LibGit2Sharp.Commit>(LastReadReference) is not { } last)
            return false;
        // If this commit exhausts the memory now, the next start must be able to fetch its revert.
        repository.Refs.Remove(LastReadReference);
        _reader.Parse(repository, last);
        return true;
    }

    private bool ReleaseCopy()
    {
        using var copy = _copy;
        try
        {
            if (!KeepsCopy)
                copy?.Discard();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _logger.CopyNotRemoved(_url.Text, copy!.Directory, failure.Message);
        }

        return copy is not null;
    }

    private IGitRemote Connect(GitAccess access) =>
        _url.Transport switch
        {
            GitTransport.Ssh => new SshRemote(access),
            GitTransport.Git => new DaemonRemote(_url),
            _ => new HttpRemote(access),
        };

    private Revision Update(RemoteTip tip, TipFetch fetch, CommitSigners? signers, CancellationToken cancellationToken)
    {
        // Set the signers only here, on the Git thread: a canceled poll may still have been reading with the previous
        // signers.
        if (signers?.Text != _reader.Signers?.Text)
        {
            _reader.Signers = signers;
            _lastRevision = null;
            foreach (var problem in signers?.Problems ?? [])
                _logger.SignerIgnored(_url.Text, problem);
        }

        try
        {
            if (_copy is { HasLostLock: true })
            {
                _copy.Dispose();
                _copy = null;
            }

            _copy ??= LocalCopy.Acquire(_options.CacheDirectory, _url);
            if (_copy.HasTooManyPacks)
                _copy.Discard();
            return _lastRevision = ReadOrRebuild(_copy, tip, fetch, cancellationToken);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DesiredSourceException(
                GitReason.CacheUnusable,
                $"the local copy in \"{_options.CacheDirectory}\" cannot be used: {failure.Message}: "
                    + "free space on its volume, or set CacheDirectory to a writable folder",
                failure
            );
        }
    }

    private Revision ReadOrRebuild(LocalCopy copy, RemoteTip tip, TipFetch fetch, CancellationToken cancellationToken)
    {
        try
        {
            return FetchAndRead(copy, tip, fetch, cancellationToken);
        }
        catch (LibGit2SharpException corruption)
        {
            _logger.CopyDiscarded(_url.Text, copy.Directory, corruption.Message);
            copy.Discard();
        }

        try
        {
            return FetchAndRead(copy, tip, fetch, cancellationToken);
        }
        catch (LibGit2SharpException failure)
        {
            throw GitFailure.Translate(failure, _url);
        }
    }

    /// <summary>
    /// Fetches the tip. If the history exceeds the limit, fetches only one commit into an empty copy.
    /// </summary>
    private string Fetch(LocalCopy copy, RemoteTip tip, TipFetch fetch)
    {
        using var span = Spans.StartChild("fetch");
        var maxBytes = MaxBytes(copy);
        var depth = _depth.For(maxBytes);
        // Older packs can be what fills the disk, so a second attempt also helps at depth 1.
        var mayShrink = _url.Transport is not GitTransport.Local && depth > 0 && (depth > 1 || copy.HasPacks);
        try
        {
            return fetch.Run(copy, tip, depth, maxBytes);
        }
        catch (DesiredSourceException failure) when (failure.Reason == GitReason.RepositoryTooLarge && mayShrink)
        {
            _logger.HistoryTooLarge(_url.Text, maxBytes);
        }

        _depth.RecordExceeded(maxBytes);
        copy.Discard();
        return fetch.Run(copy, tip, depth: 1, MaxBytes(copy));
    }

    private long MaxBytes(LocalCopy copy) => Math.Min(_options.MaxFetchBytes, copy.MaxFetchBytes);

    /// <summary>Fetches history until it shows whether the tip contains the active commit.</summary>
    private void Deepen(LocalCopy copy, RemoteTip tip, TipFetch fetch)
    {
        try
        {
            foreach (var depth in FetchDepth.StepsFrom(_depth.For(MaxBytes(copy))))
            {
                using var repository = copy.Open();
                if (!_guard.NeedsHistory(repository, tip))
                    return;
                fetch.Deepen(copy, tip, depth, MaxBytes(copy));
            }
        }
        catch (DesiredSourceException failure) when (failure.Reason == GitReason.RepositoryTooLarge)
        {
            // The guard rejects the tip, and its message gives the remedy.
            _logger.HistoryNotDeepened(tip.Name, failure.Message);
        }
    }

    /// <summary>Fetches the active commit into a new copy, so that drift is corrected during a rejection.</summary>
    private void FetchActive(LocalCopy copy, RemoteTip tip, TipFetch fetch)
    {
        using var repository = copy.Open();
        if (_guard.FindMissing(repository, tip) is not { } active)
            return;
        try
        {
            fetch.Run(copy, active, _depth.For(MaxBytes(copy)), MaxBytes(copy));
        }
        catch (DesiredSourceException failure)
        {
            // The server may no longer have the commit. The rejection has the remedy, so this failure must not hide it.
            _logger.ActiveCommitNotFetched(active.Sha, failure.Message);
        }
    }

    private Revision FetchAndRead(LocalCopy copy, RemoteTip tip, TipFetch fetch, CancellationToken cancellationToken)
    {
        var fetched = tip with { Sha = Fetch(copy, tip, fetch) };
        Deepen(copy, fetched, fetch);
        FetchActive(copy, fetched, fetch);
        // Opened after the fetch, because libgit2 reads the shallow boundary only once.
        using var repository = copy.Open();
        var commit = fetched.Peel(repository);
        if (_options.Commit is { } pinned && pinned != commit.Sha)
            throw GitFailure.CommitNotFound(_url, pinned);
        if (repository.Info.IsShallow)
            _sequence.AdvanceTo(_time.GetUtcNow());
        // While the server was queried, the branch may have moved to a commit that was already read.
        if (_lastRevision is { } last && fetched == _lastTip)
            return last;
        ReadSlots?.Wait(cancellationToken);
        try
        {
            var revision = _reader.Read(repository, fetched);
            repository.Refs.Add(LastReadReference, commit.Id, allowOverwrite: true);
            _lastTip = fetched;
            return revision;
        }
        finally
        {
            ReadSlots?.Release();
        }
    }
}
