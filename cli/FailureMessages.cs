using System.Net;
using Confluent.Kafka;
using GitOpsKafka.Backup;
using GitOpsKafka.Queries.Audit;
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
            CommandException or BackupException => exception.Message,
            AuditLogException unreadable => WithRemedy(unreadable),
            KubernetesApiException { Reason: ForeignObjects.NameTaken } => exception.Message,
            KubernetesApiException apiError => $"Kubernetes: {FirstLine(apiError)}{Remedy(apiError)}",
            KubeConfigException or YamlException =>
                $"failed to load the kubeconfig: {FirstLine(exception).TrimEnd('.')}; "
                    + "check KUBECONFIG, --kubeconfig and --context",
            DesiredSourceException => FirstLine(exception),
            ServerApiException => $"Kafka: {FirstLine(exception)}",
            KafkaException kafka => $"failed to read the event topic: {kafka.Error.Reason}; "
                + "check --bootstrap-servers, --topic and --kafka-config",
            IOException or UnauthorizedAccessException => FirstLine(exception),
            _ => $"unexpected failure: {FirstLine(exception)}; run the command again with --verbose and report "
                + "the output as a bug",
        };

    private static string WithRemedy(AuditLogException exception) =>
        exception.Failure switch
        {
            AuditLogFailure.ExportUnreadable => $"--file {exception.Message}",
            AuditLogFailure.ExportInvalid =>
                $"{exception.Message}; export the log again with 'gitopskafka audit export'",
            AuditLogFailure.ExportNotFollowable => "--file cannot be used with 'audit follow'",
            AuditLogFailure.TopicNotFound => $"{exception.Message}; check --topic and --bootstrap-servers",
            AuditLogFailure.TopicUnreadable => $"{exception.Message}; check --bootstrap-servers and --kafka-config",
            _ => exception.Message,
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
