using System.Runtime.InteropServices;

namespace GitOpsKafka.Clients.Bus.Spooling;

/// <summary>
/// The file of a spool, with the handling of disk failures. Not thread-safe, but <see cref="Flush"/> may run
/// concurrently with every member except <see cref="Replace"/>.
/// </summary>
internal sealed class SpoolFile : IDisposable
{
    private const int MaxDeferredRecords = 256;

    private readonly string _path;
    private readonly List<SpoolRecord> _deferred = [];
    private RecordFile _file;
    private volatile Exception? _flushFailure;
    private bool _hasSkippedRecord;

    private SpoolFile(string path, RecordFile file) => (_path, _file) = (path, file);

    /// <summary>The length of the file in bytes.</summary>
    public long Length => _file.Length;

    /// <summary>
    /// Opens the file and truncates a partially written record. A new file starts the chain of a new producer.
    /// </summary>
    public static (SpoolFile File, SpoolState State) Open(string path, string role, ILogger logger)
    {
        var file = RecordFile.Open(path, out var records, out var tornBytes);
        if (tornBytes > 0)
            logger.SpoolTruncated(path, tornBytes);
        if (records.Count == 0)
        {
            records.Add(new SpoolRecord.Header(SpoolState.Create(role).Head));
            file.Append(records[0]);
            file.Flush();
        }

        var state = SpoolState.FromRecords(records);
        logger.SpoolOpened(path, state.Head.Producer, state.Head.Sequence, state.Pending.Count);
        return (new SpoolFile(path, file), state);
    }

    /// <exception cref="SpoolException">The disk failed earlier.</exception>
    public void ThrowIfBroken()
    {
        if (_flushFailure is { } cause)
            throw new SpoolException(
                $"the disk of spool {_path} failed, so its content is uncertain; restart the process",
                cause
            );
    }

    /// <exception cref="SpoolException">Nothing was appended. A later attempt may succeed.</exception>
    public void Append(ReadOnlySpan<SpoolRecord> records)
    {
        try
        {
            _file.Append(records);
        }
        catch (IOException exception)
        {
            throw new SpoolException($"failed to write to spool {_path}", exception);
        }
    }

    /// <summary>
    /// Adds a record that recovery can rebuild from the event topic. Such records are written in batches, in their
    /// order, so a crash loses only the newest ones.
    /// </summary>
    public void Defer(SpoolRecord record)
    {
        _deferred.Add(record);
        if (_deferred.Count >= MaxDeferredRecords)
            WriteDeferred();
    }

    /// <summary>
    /// Appends the deferred records, and ignores a full disk. After one such record is skipped, all later ones are
    /// skipped until the file is replaced. They would otherwise claim that the topic was read further than it was.
    /// </summary>
    public void WriteDeferred()
    {
        try
        {
            if (!_hasSkippedRecord)
                _file.Append(CollectionsMarshal.AsSpan(_deferred));
        }
        catch (IOException)
        {
            _hasSkippedRecord = true;
        }

        _deferred.Clear();
    }

    /// <exception cref="SpoolException">The flush failed, and the content of the disk is unknown.</exception>
    public void Flush()
    {
        try
        {
            _file.Flush();
        }
        catch (IOException exception)
        {
            // After a failed fsync the content of the disk is unknown, and a second fsync may falsely succeed. Source:
            // https://wiki.postgresql.org/wiki/Fsync_Errors.
            _flushFailure = exception;
            throw new SpoolException($"failed to flush spool {_path}", exception);
        }
    }

    /// <summary>
    /// Writes and flushes a new file and renames it over the old one, so that a crash leaves one of the two intact.
    /// </summary>
    /// <exception cref="IOException">
    /// The write failed, for example because the disk is full. The old file is unchanged.
    /// </exception>
    public void Replace(ReadOnlySpan<SpoolRecord> records)
    {
        var newPath = _path + ".new";
        File.Delete(newPath);
        var file = RecordFile.Open(newPath, out _, out _);
        try
        {
            file.Append(records);
            file.Flush();
            File.Move(newPath, _path, overwrite: true);
        }
        catch
        {
            // A partially written file would use disk space that the next events need.
            file.Dispose();
            File.Delete(newPath);
            throw;
        }

        _file.Dispose();
        (_file, _hasSkippedRecord) = (file, false);
        _deferred.Clear();
    }

    public void Dispose()
    {
        WriteDeferred();
        // A confirmation can still arrive from the producer's thread. Recovery finds that event in the topic.
        _hasSkippedRecord = true;
        _file.Dispose();
    }
}
