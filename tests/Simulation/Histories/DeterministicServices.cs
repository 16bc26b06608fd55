using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace GitOpsKafka.Tests.Simulation.Histories;

/// <summary>
/// Keeps the service container on the simulation's thread. By default, it compiles a service on the thread pool when
/// the service is resolved a second time.
/// </summary>
internal static class DeterministicServices
{
    [ModuleInitializer]
    [SuppressMessage("Usage", "CA2255", Justification = "The container reads the switch only once in each process.")]
    public static void DisableCompilation() =>
        AppContext.SetSwitch("Microsoft.Extensions.DependencyInjection.DisableDynamicEngine", isEnabled: true);
}
