namespace GitOpsKafka.Backup.Storage;

/// <summary>
/// The objects under the root of one backup. Keys are relative to that root and use <c>/</c> as their separator. A
/// write is atomic, and durable when it returns. Every failure is a <see cref="BackupException"/>. Thread-safe.
/// </summary>
internal interface IObjectStore : IDisposable
{
    /// <summary>The root for messages, such as <c>s3://backups/production</c>. It contains no credentials.</summary>
    string Location { get; }

    /// <summary>Writes an object unless its key exists.</summary>
    /// <returns>False if the key exists. A retried request can also find the object that it wrote itself.</returns>
    Task<bool> CreateAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken);

    /// <summary>Writes an object, and replaces any object with that key.</summary>
    Task PutAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken);

    /// <summary>Returns a whole object, or null if it does not exist.</summary>
    Task<byte[]?> GetAsync(string key, CancellationToken cancellationToken);

    /// <summary>Fills a buffer, which must not be empty, with the bytes of an object from a position on.</summary>
    /// <returns>The number of bytes, which is lower if the object ends first. Null if it does not exist.</returns>
    Task<int?> ReadAsync(string key, long position, Memory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>Lists the objects in a folder and its subfolders, in the ordinal order of their keys.</summary>
    /// <param name="folder">A key prefix that ends in <c>/</c>.</param>
    IAsyncEnumerable<StoredObject> ListAsync(string folder, CancellationToken cancellationToken);

    /// <summary>Deletes an object if it exists.</summary>
    Task DeleteAsync(string key, CancellationToken cancellationToken);
}
