using GitOpsKafka.Cli.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Support.Faults;

/// <summary>
/// One run of a simulated process, from its start to its crash. After the crash, every call through its ports throws,
/// so code that is still unwinding has no effect. Thread-safe.
/// </summary>
/// <param name="onCrash">
/// Called once at the point of the crash, before the exception is thrown. A test tears down the process here.
/// </param>
public sealed class ProcessIncarnation(string name, Action<ProcessIncarnation>? onCrash = null)
{
    private int _hasCrashed;

    public string Name => name;

    public bool HasCrashed => Volatile.Read(ref _hasCrashed) != 0;

    /// <summary>Crashes the process. A second call does nothing.</summary>
    public void Crash()
    {
        if (Interlocked.Exchange(ref _hasCrashed, 1) == 0)
            onCrash?.Invoke(this);
    }

    internal void ThrowIfCrashed()
    {
        if (HasCrashed)
            throw new SimulatedCrashException($"{name} has crashed");
    }
}
