namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>
/// Fills the volume of a broker, or the volume with the spool of a reconciler or a worker. The cluster must
/// <see cref="NodeCluster.UseSmallVolumes"/>. A broker stops at its next write.
/// </summary>
internal sealed class FullDisk(EmptyCluster cluster, PodName pod, Func<Task> pushHarmlessCommit) : IFault
{
    private string? _volume;

    public FaultKind Kind => pod.IsProduct ? FaultKind.FullSpool : FaultKind.FullBrokerDisk;

    public string Description => $"the volume of {pod} is full";

    public FaultImpact Impact { get; } = new() { Pods = [pod.Name] };

    public async Task InjectAsync()
    {
        _volume = await pod.GetVolumeAsync(cluster.Kubernetes);
        var process = await cluster.Nodes.FindProcessAsync(pod.Name, CancellationToken.None);
        if (process is not null)
            AssertIsMounted(process.Value, _volume);
        var filledAt = DateTimeOffset.UtcNow;
        await SmallVolumes.FillAsync(_volume, CancellationToken.None);
        if (pod.IsProduct)
        {
            await PushUntilWriteFailsAsync(filledAt);
        }
        else if (process is not null)
        {
            await Eventually.TrueAsync(
                () => Task.FromResult(!Directory.Exists($"/proc/{process}")),
                $"{pod} to stop because its disk is full",
                TimeSpan.FromMinutes(3)
            );
        }
    }

    public Task HealAsync()
    {
        if (_volume is not null)
            SmallVolumes.Free(_volume);
        return Task.CompletedTask;
    }

    /// <summary>
    /// Pushes commits that change only a label. An idle process writes nothing, and a few events still fit into the
    /// last page of its spool. A reconciler keeps its copy of the repository on the same volume. If that copy fails
    /// first, the reconciler reads no further commit, and so it has no event to write.
    /// </summary>
    private Task PushUntilWriteFailsAsync(DateTimeOffset filledAt) =>
        Eventually.TrueAsync(
            async () =>
            {
                await pushHarmlessCommit();
                await Task.Delay(TimeSpan.FromSeconds(5));
                var log = await cluster.Nodes.Kubectl.RunAsync(
                    CancellationToken.None,
                    ["logs", pod.Name, $"--namespace={pod.Namespace}", $"--since-time={filledAt:O}"]
                );
                return log.Output.Contains("failed to write to spool", StringComparison.Ordinal)
                    || log.Output.Contains("(CacheUnusable)", StringComparison.Ordinal);
            },
            $"{pod} to report that it cannot write to its volume",
            TimeSpan.FromMinutes(3)
        );

    /// <summary>Asserts that the container writes to the volume's own file system and not to the folder below it.</summary>
    private void AssertIsMounted(int process, string volume)
    {
        // The third field of a mount is its device, and the fifth is its path.
        var device = ReadMounts("self").Last(mount => mount[4] == volume)[2];
        try
        {
            Assert.True(ReadMounts($"{process}").Exists(mount => mount[2] == device), $"{pod} does not use {volume}.");
        }
        catch (IOException) when (!Directory.Exists($"/proc/{process}/root"))
        {
            // The pod is restarting, and its next container mounts the volume.
        }
    }

    private static List<string[]> ReadMounts(string process) =>
        [.. File.ReadLines($"/proc/{process}/mountinfo").Select(line => line.Split(' '))];
}
