namespace GitOpsKafka.TestCluster;

/// <summary>
/// Makes the folders of new volumes writable for every user. The host-path provisioner creates them for root only, and
/// fsGroup does not apply to host paths as it does to real volumes.
/// </summary>
internal sealed class WritableVolumes : IDisposable
{
    private const UnixFileMode WorldWritable = (UnixFileMode)0b111_111_111;

    private readonly FileSystemWatcher _watcher;

    /// <summary>Starts watching the folder in which volumes are created.</summary>
    public WritableVolumes(string folder)
    {
        _watcher = new FileSystemWatcher(Directory.CreateDirectory(folder).FullName)
        {
            NotifyFilter = NotifyFilters.DirectoryName,
        };
        _watcher.Created += (_, created) => Prepare(created.FullPath);
        _watcher.EnableRaisingEvents = true;
    }

    /// <summary>Whether each new volume becomes one of the <see cref="SmallVolumes"/>.</summary>
    public bool AreSmall { get; set; }

    /// <inheritdoc/>
    public void Dispose() => _watcher.Dispose();

    private void Prepare(string volume)
    {
        if (AreSmall)
        {
            SmallVolumes.Mount(volume);
        }

        MakeWritable(volume);
    }

    private static void MakeWritable(string volume)
    {
        try
        {
            if (!OperatingSystem.IsWindows())
            {
                File.SetUnixFileMode(volume, WorldWritable);
            }
        }
        catch (FileNotFoundException)
        {
            // The volume's PVC was deleted immediately.
        }
    }
}
