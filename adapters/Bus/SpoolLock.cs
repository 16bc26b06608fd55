using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>Locks a spool directory for this process until the lock is disposed or the process terminates.</summary>
internal sealed class SpoolLock : IDisposable
{
    private readonly FileStream _file;

    private SpoolLock(FileStream file) => _file = file;

    /// <param name="directory">The spool directory, which is created if it is missing.</param>
    /// <exception cref="SpoolException">Another process holds the lock.</exception>
    public static SpoolLock Acquire(string directory)
    {
        Directory.CreateDirectory(directory);
        var path = Path.Combine(directory, "lock");
        try
        {
            return new SpoolLock(new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None));
        }
        catch (IOException exception)
        {
            throw new SpoolException(
                $"{path} is locked by another process; give each process its own spool directory",
                exception
            );
        }
    }

    public void Dispose() => _file.Dispose();
}
