using System.Net;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Ignores NotFound for a write to an object that may be deleted concurrently. The next reconciliation observes the
/// deletion.
/// </summary>
internal static class ConcurrentDeletion
{
    public static void Ignore(Action write)
    {
        try
        {
            write();
        }
        catch (KubernetesApiException notFound) when (notFound.Status == HttpStatusCode.NotFound) { }
    }
}
