using System.Net.Sockets;
using System.Text.Json;
using k8s;
using k8s.Autorest;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Recognizes the exceptions that a request or a watch throws while the API server is down or restarting.
/// </summary>
internal static class ApiServerOutage
{
    public static bool Explains(Exception exception) =>
        exception
            is HttpRequestException
                or HttpOperationException
                or IOException
                or SocketException
                or KubernetesException
                or JsonException
                or OperationCanceledException
                or ObjectDisposedException;
}
