namespace GitOpsKafka.Tests.Unit.Adapters.Bus;

/// <summary>A temporary folder that is deleted when the test disposes of it.</summary>
internal sealed class TempFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("gitopskafka-").FullName;

    /// <summary>Returns a copy of the files that a crash at this moment would leave on disk.</summary>
    public TempFolder Snapshot()
    {
        var copy = new TempFolder();
        foreach (
            var file in Directory.EnumerateFiles(Path).Where(file => !file.EndsWith("lock", StringComparison.Ordinal))
        )
        {
            using var source = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            using var target = File.Create(System.IO.Path.Combine(copy.Path, System.IO.Path.GetFileName(file)));
            source.CopyTo(target);
        }

        return copy;
    }

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
