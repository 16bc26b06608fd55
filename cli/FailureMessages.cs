using System.Net;
using Confluent.Kafka;
using GitOpsKafka.Platform.Ports;
using k8s.Exceptions;
using YamlDotNet.Core;

namespace GitOpsKafka.Cli;

/// <summary>Describes an exception in one line that says what failed and what to do.</summary>
internal static class FailureMessages
{
    private const HttpStatusCode NoResponse = default;

    public static string Describe(Exception exception) =>
        exception switch
        {
            CliException => exception.Message,
            KubernetesApiException apiError => $"Kubernetes: {FirstLine(apiError)}{Remedy(apiError)}",
            KubeConfigException or YamlException =>
                $"failed to load the kubeconfig: {FirstLine(exception).TrimEnd('.')}; "
                    + "check KUBECONFIG, --kubeconfig and --context",
            DesiredSourceException => FirstLine(exception),
            KafkaAdminException => $"Kafka: {FirstLine(exception)}",
            KafkaException kafka =>
                $"failed to read the event topic: {kafka.Error.Reason}; check --bootstrap-servers, --topic and --kafka-config",
            IOException or UnauthorizedAccessException => FirstLine(exception),
            _ => $"unexpected failure: {FirstLine(exception)}; run the command again with --verbose and report "
                + "the output as a bug",
        };

    private static string Remedy(KubernetesApiException apiError) =>
        apiError.Status switch
        {
            NoResponse => "; check --kubeconfig and --context",
            HttpStatusCode.NotFound =>
                "; are the CRDs installed? (gitopskafka generate, then kubectl apply -f manifests/crds)",
            HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden =>
                "; check your credentials and RBAC permissions, or use another --context",
            _ => "",
        };

    private static string FirstLine(Exception exception) => exception.Message.Split('\n', 2)[0].TrimEnd('\r');
}
