using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Clients.Bus.Spooling;

/// <summary>
/// The durable local spool of one producer. It stores the hash chain, the events that Kafka has not confirmed, and the
/// offsets up to which the event topic was read. An event is appended and flushed before it is sent, so no crash loses
/// an event. Only one process can open a spool at a time. Thread-safe.
/// </summary>
internal sealed class EventSpool : IDisposable
{
    private const long CompactionThresholdBytes = 8L << 20;

    private readonly Lock _sync = new();
    private readonly SharedFlush _flush = new();
    private readonly ChangeSignal _confirmations = new();
    private readonly string _role;
    private readonly long _maxPendingBytes;
    private readonly FileStream _directoryLock;
    private readonly SpoolFile _file;
    private volatile SpoolState _state;
    private long _durableSequence;
    private long _rejectedBytes;

    private EventSpool(string directory, string role, long maxPendingBytes, FileStream directoryLock, ILogger logger)
    {
        (_role, _maxPendingBytes, _directoryLock) = (role, maxPendingBytes, directoryLock);
        (_file, _state) = SpoolFile.Open(Path.Combine(directory, "events.journal"), role, logger);
        _durableSequence = Head.Sequence;
        IsUnused = Head.Sequence == 0 && Positions.IsEmpty;
    }

    /// <summary>The newest link of the chain, which may not be flushed yet.</summary>
    public ChainHead Head => _state.Head;

    /// <summary>For each partition, an offset before which the topic contains no pending event.</summary>
    public ImmutableDictionary<int, long> Positions => _state.Positions;

    public int PendingCount => _state.Pending.Count;

    /// <summary>
    /// Whether the topic cannot contain any event of this spool: it was empty when this process opened it, and no event
    /// has been sent since.
    /// </summary>
    public bool IsUnused { get; private set; }

    /// <summary>Whether the spool has rejected events, and still has no room for them.</summary>
    public bool IsFull
    {
        get
        {
            lock (_sync)
                return _rejectedBytes > 0
                    && PendingCount > 0
                    && _state.PendingBytes + _rejectedBytes > _maxPendingBytes;
        }
    }

    /// <summary>Locks the directory and opens the spool in it.</summary>
    /// <param name="role">The prefix of a new producer's name, such as <c>reconciler</c>.</param>
    /// <exception cref="SpoolException">Another process holds the spool.</exception>
    public static EventSpool Open(string directory, string role, long maxPendingBytes, ILogger logger)
    {
        var directoryLock = LockDirectory(directory);
        try
        {
            return new EventSpool(directory, role, maxPendingBytes, directoryLock, logger);
        }
        catch
        {
            directoryLock.Dispose();
            throw;
        }
    }

    /// <summary>Appends events and returns when they are on disk. Concurrent calls share one flush.</summary>
    /// <param name="seal">
    /// Seals the events as the next links of the chain. It is called under the lock. If it throws, the spool is
    /// unchanged.
    /// </param>
    /// <param name="reserveBytes">The size by which these events may exceed the limit of the spool.</param>
    /// <exception cref="SpoolException">The spool is full or its disk failed.</exception>
    public async Task AppendAsync(Func<ChainHead, IReadOnlyList<SealedEvent>> seal, long reserveBytes = 0)
    {
        long batch;
        lock (_sync)
        {
            _file.ThrowIfBroken();
            Append([.. seal(Head).Select(PendingEvent.From)], reserveBytes);
            batch = _flush.RecordAppend();
        }

        await _flush.FlushThroughAsync(batch, Flush);
    }

    /// <exception cref="SpoolException">The disk failed, and only a restart can determine what it contains.</exception>
    public void ThrowIfBroken() => _file.ThrowIfBroken();

    /// <summary>Returns the flushed, unconfirmed events after a sequence number, in order.</summary>
    public IReadOnlyList<PendingEvent> GetDurableAfter(long sequence, int max)
    {
        lock (_sync)
            return [.. _state.Between(sequence, _durableSequence).Take(max)];
    }

    public PendingEvent? FindPending(long sequence) => _state.Pending.GetValueOrDefault(sequence);

    /// <summary>
    /// Records that Kafka has stored an event. The record is written with later ones and is not flushed, because
    /// recovery reads the topic again after a crash.
    /// </summary>
    public void Confirm(long sequence, int partition, long offset)
    {
        lock (_sync)
        {
            ApplyDeferred(new SpoolRecord.Confirmed(sequence, partition, offset));
            if (_state.Pending.IsEmpty)
                _file.WriteDeferred();
        }

        _confirmations.Raise();
    }

    /// <summary>Records the end offsets that recovery found. Events may be sent after this call.</summary>
    public void RecordScan(IReadOnlyDictionary<int, long> endOffsets)
    {
        lock (_sync)
        {
            ApplyDeferred(new SpoolRecord.Scanned(endOffsets.ToImmutableDictionary()));
            _file.WriteDeferred();
        }

        IsUnused = false;
    }

    /// <summary>Completes when Kafka has confirmed all events up to the sequence number.</summary>
    public async Task WhenConfirmedAsync(long sequence, CancellationToken cancellationToken)
    {
        var version = _confirmations.Version;
        while (_state.Oldest?.Sequence <= sequence)
            version = await _confirmations.WaitAsync(version, cancellationToken);
    }

    /// <summary>
    /// Removes the confirmed events from the file if it has grown large and the disk has room for a second file.
    /// </summary>
    public async Task CompactAsync()
    {
        bool shouldCompact;
        lock (_sync)
            shouldCompact = _file.Length >= CompactionThresholdBytes && _state.PendingBytes <= _file.Length / 2;
        if (!shouldCompact)
            return;
        try
        {
            await _flush.ReplaceAsync(() => Rewrite(static state => state));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // A large file is harmless and must not stop the publisher. Compaction is retried after the next events.
        }
    }

    /// <summary>
    /// Starts a new chain with the pending events. This is needed when the topic contains later links of the old chain,
    /// which means that the spool was restored from a copy.
    /// </summary>
    public Task BeginNewChainAsync() => _flush.ReplaceAsync(() => Rewrite(state => state.ResealOnNewChain(_role)));

    public void Dispose()
    {
        lock (_sync)
            _file.Dispose();
        _directoryLock.Dispose();
        _flush.Dispose();
    }

    /// <summary>Creates the directory, and locks it until the file is closed or the process terminates.</summary>
    private static FileStream LockDirectory(string directory)
    {
        Directory.CreateDirectory(directory);
        var path = Path.Combine(directory, "lock");
        try
        {
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException exception)
        {
            throw new SpoolException(
                $"{path} is locked by another process; give each process its own spool directory",
                exception
            );
        }
    }

    private void Append(PendingEvent[] events, long reserveBytes)
    {
        var bytes = events.Sum(pending => (long)pending.Bytes.Length);
        var isFull = _state.PendingBytes + bytes - reserveBytes > _maxPendingBytes;
        if (reserveBytes == 0)
            _rejectedBytes = isFull ? bytes : 0;
        if (isFull)
            throw new SpoolException(
                $"the spool is full: {PendingCount} unconfirmed events use {_state.PendingBytes} of "
                    + $"{_maxPendingBytes} bytes; restore the connection to Kafka"
            )
            {
                IsFull = true,
            };
        var records = Array.ConvertAll(events, pending => (SpoolRecord)new SpoolRecord.Appended(pending));
        _file.Append(records);
        _state = records.Aggregate(_state, (state, record) => state.With(record));
    }

    private void ApplyDeferred(SpoolRecord record)
    {
        _state = _state.With(record);
        _file.Defer(record);
    }

    private void Flush()
    {
        // Read the sequence number before the flush, because events that are appended during the flush may not reach
        // the disk.
        var sequence = Head.Sequence;
        _file.Flush();
        lock (_sync)
            _durableSequence = sequence;
    }

    private void Rewrite(Func<SpoolState, SpoolState> change)
    {
        lock (_sync)
        {
            var next = change(_state);
            _file.Replace(next.ToRecords());
            (_state, _durableSequence) = (next, next.Head.Sequence);
        }
    }
}
