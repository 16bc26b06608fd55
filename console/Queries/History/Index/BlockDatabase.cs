using System.Security.Cryptography;
using Microsoft.Data.Sqlite;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// The SQLite database with the compressed blocks of a <see cref="PayloadStore"/>. It opens on first use. Without a
/// scratch directory, or if the file belongs to another process or user, the database is temporary. Without the SQLite
/// library, the blocks stay in memory. Not thread-safe.
/// </summary>
/// <remarks>A method that cannot use the file throws an <see cref="IOException"/>.</remarks>
internal sealed class BlockDatabase(AuditIndexLimits limits, string? topicId) : IDisposable
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    // A block has a few KiB, so the default page size of 4 KiB would waste a seventh of the file.
    private const string Setup = """
        PRAGMA page_size = 1024;
        PRAGMA locking_mode = EXCLUSIVE;
        PRAGMA journal_mode = WAL;
        PRAGMA synchronous = NORMAL;
        CREATE TABLE IF NOT EXISTS blocks (number INTEGER PRIMARY KEY, checksum BLOB, entries BLOB, payloads BLOB);
        """;

    /// <summary>Makes the checksums fail for another topic, other limits or a build that may derive other entries.</summary>
    private readonly byte[] _seed = Encoding.UTF8.GetBytes(
        $"{typeof(IndexEntry).Module.ModuleVersionId} {typeof(EventCodec).Module.ModuleVersionId} {limits} {topicId}"
    );

    private readonly SortedList<int, byte[]>? _inMemory = limits.HasSqlite ? null : [];
    private FileStream? _lock;
    private SqliteConnection? _connection;

    /// <summary>Returns the blocks of an earlier process in order. Any other first use deletes those blocks.</summary>
    /// <exception cref="InvalidDataException">The file is damaged, or another build wrote it.</exception>
    /// <exception cref="SqliteException">The file is damaged.</exception>
    public IEnumerable<(int Number, byte[] Entries, int Bytes)> ReadAll()
    {
        if (_inMemory is not null)
            yield break;
        _connection = Open(keepsFile: true);
        if (Execute("PRAGMA quick_check(1)") is not "ok")
            throw new InvalidDataException("the database is damaged");
        using var command = _connection.CreateCommand();
        command.CommandText = "SELECT number, checksum, entries, payloads FROM blocks ORDER BY number";
        using var row = command.ExecuteReader();
        for (int? previous = null; row.Read(); previous = row.GetInt32(0))
        {
            var number = row.GetInt32(0);
            if (
                number > previous + 1
                || row[1] is not byte[] checksum
                || row[2] is not byte[] entries
                || row[3] is not byte[] payloads
                || !checksum.SequenceEqual(ChecksumOf(number, entries, payloads))
            )
                throw new InvalidDataException(
                    $"block {number} is damaged, or is from another topic, build or configuration"
                );
            yield return (number, entries, entries.Length + payloads.Length);
        }
    }

    public void Insert(int number, byte[] entries, byte[] payloads)
    {
        if (_inMemory is null)
            Execute(
                "INSERT INTO blocks VALUES ($0, $1, $2, $3)",
                number,
                ChecksumOf(number, entries, payloads),
                entries,
                payloads
            );
        else
            _inMemory.Add(number, payloads);
    }

    /// <returns>Null if the block is missing or damaged.</returns>
    public byte[]? ReadPayloads(int number)
    {
        if (_inMemory is not null)
            return _inMemory.GetValueOrDefault(number);
        return
            Read("checksum") is { } checksum
            && Read("entries") is { } entries
            && Read("payloads") is { } payloads
            && checksum.SequenceEqual(ChecksumOf(number, entries, payloads))
            ? payloads
            : null;

        byte[]? Read(string column) => Execute($"SELECT {column} FROM blocks WHERE number = $0", number) as byte[];
    }

    public void DeleteBefore(int number)
    {
        if (_inMemory is null)
            Execute("DELETE FROM blocks WHERE number < $0", number);
        while (_inMemory is { Count: > 0 } && _inMemory.Keys[0] < number)
            _inMemory.RemoveAt(0);
    }

    public void Dispose()
    {
        _connection?.Dispose();
        _lock?.Dispose();
    }

    private object? Execute(string sql, params ReadOnlySpan<object> values)
    {
        try
        {
            _connection ??= Open(keepsFile: false);
            using var command = new SqliteCommand(sql, _connection);
            for (var i = 0; i < values.Length; i++)
                command.Parameters.AddWithValue($"${i}", values[i]);
            return command.ExecuteScalar();
        }
        catch (Exception failure) when (failure is SqliteException or IOException or UnauthorizedAccessException)
        {
            throw new IOException($"the scratch file of the audit index failed: {failure.Message}", failure);
        }
    }

    private SqliteConnection Open(bool keepsFile)
    {
        // For an empty path, SQLite creates a private file that disappears with the process.
        var path = LockFile() ?? "";
        if (path.Length > 0 && !keepsFile)
        {
            File.Delete($"{path}-wal");
            File.Delete(path);
        }

        var connection = new SqliteConnection(
            $"{new SqliteConnectionStringBuilder { DataSource = path, Pooling = false }}"
        );
        try
        {
            connection.Open();
            using var command = new SqliteCommand(Setup, connection);
            command.ExecuteNonQuery();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <returns>The path of the database, or null if the database must be temporary.</returns>
    private string? LockFile()
    {
        if (limits.ScratchDirectory is null)
            return null;
        var directory = Path.Combine(limits.ScratchDirectory, "gitopskafka-audit");
        try
        {
            if (Directory.CreateDirectory(directory).LinkTarget is not null)
                return null;
            // The events are not redacted, so only the current user may read them.
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(directory, OwnerOnly);
            // SQLite's own lock would not cover the deletion of the file.
            _lock ??= File.Open(
                Path.Combine(directory, "lock"),
                FileMode.OpenOrCreate,
                FileAccess.Write,
                FileShare.None
            );
            return Path.Combine(directory, "index.db");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>SQLite does not detect damage within a value.</summary>
    private byte[] ChecksumOf(int number, byte[] entries, byte[] payloads) =>
        SHA256.HashData([.. _seed, .. BitConverter.GetBytes(number), .. entries, .. payloads]);
}
