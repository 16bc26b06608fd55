using System.Runtime.CompilerServices;
using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Tests.Support.Backups;

/// <summary>An object store in memory, into which a test can inject faults. Thread-safe.</summary>
internal sealed class MemoryObjectStore : IObjectStore
{
    public string Location => "memory://backup";

    public ConcurrentDictionary<string, byte[]> Objects { get; private init; } = [];

    /// <summary>Runs before each operation with its verb and key. It may throw, or change the store.</summary>
    public Func<string, string, Task> Before { get; set; } = (_, _) => Task.CompletedTask;

    public MemoryObjectStore Copy() => new() { Objects = new(Objects) };

    public string[] Keys(string prefix = "") =>
        [.. Objects.Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal)];

    public async Task<bool> CreateAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken)
    {
        await Before("write", key);
        return Objects.TryAdd(key, content.ToArray());
    }

    public async Task PutAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken)
    {
        await Before("write", key);
        Objects[key] = content.ToArray();
    }

    public async Task<byte[]?> GetAsync(string key, CancellationToken cancellationToken)
    {
        await Before("read", key);
        return Objects.GetValueOrDefault(key)?.ToArray();
    }

    public async Task<int?> ReadAsync(
        string key,
        long position,
        Memory<byte> buffer,
        CancellationToken cancellationToken
    )
    {
        await Before("read", key);
        if (!Objects.TryGetValue(key, out var content))
            return null;
        var rest = content.AsMemory((int)Math.Min(position, content.Length));
        var length = Math.Min(rest.Length, buffer.Length);
        rest[..length].CopyTo(buffer);
        return length;
    }

    public async IAsyncEnumerable<StoredObject> ListAsync(
        string folder,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await Before("list", folder);
        foreach (var key in Keys(folder))
        {
            if (Objects.TryGetValue(key, out var content))
                yield return new StoredObject(key, content.Length);
        }
    }

    public async Task DeleteAsync(string key, CancellationToken cancellationToken)
    {
        await Before("delete", key);
        Objects.TryRemove(key, out _);
    }

    public void Dispose() { }
}
