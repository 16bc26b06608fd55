namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>The rows of <see cref="ReasonsPage"/> for external clusters, and for their topics and users.</summary>
internal static class ExternalReasonRows
{
    public static readonly string[][] All =
    [
        [
            "AmbientIdentityNotAllowed",
            "The connection has no `secretRef`, and its namespace may not use the AWS identity of GitOpsKafka.",
            "Set `authentication.secretRef`, or add the namespace to `Kafka:AmbientIdentityNamespaces`.",
        ],
        [
            "AuthenticationFailed",
            "The server rejected the password, the token or the client certificate. This includes HTTP 401.",
            "Correct the Secret. GitOpsKafka reads it again without a restart.",
        ],
        [
            "Authorized",
            "The condition `UsersReadable` is true: ACLs, SCRAM credentials and quotas can be read.",
            "None.",
        ],
        [
            "BrokerUnreachable",
            "The host name does not resolve, or the broker refuses the connection or does not respond.",
            "Check the address, the brokers' advertised listeners, firewalls and NetworkPolicies.",
        ],
        [
            "CertificateUntrusted",
            "The server's certificate has an unknown issuer or another host name, or has expired.",
            "Correct `tls.caSecretRef`, its Secret or the address.",
        ],
        [
            "ClusterIdMismatch",
            "The brokers report another cluster ID than the pinned one, so GitOpsKafka does not use them.",
            "Correct the address. If the cluster was replaced on purpose, set `spec.clusterId` to the new ID.",
        ],
        ["Connected", "The server accepted the credentials.", "None."],
        [
            "DependentDeletionPending",
            "The cluster has `allowDeletion`, and its topics or users are still being deleted in Kafka. "
                + "A renamed connector also waits with this reason until the deletion of the old one is approved.",
            "If this persists, check the status of those resources. To leave them in Kafka, delete the cluster with "
                + "kubectl.",
        ],
        [
            "IgnoredByKafka",
            "Kafka accepted a change of the topic, but did not report it within 20 seconds.",
            "Remove the setting from the manifest, or stop the tool that reverts it.",
        ],
        [
            "InvalidConnection",
            "A setting, a certificate or a key of the connection is malformed.",
            "Correct the field or the Secret that the message names.",
        ],
        [
            "NotOwned",
            "The name matches no prefix in `spec.ownership` of the cluster.",
            "Add a prefix, or remove the resource or the quota.",
        ],
        [
            "QuotasNotSet",
            "Kafka has not confirmed an entry of `spec.quotas`. Topics and users are still reconciled.",
            "If it persists, correct the quota, or grant `DescribeConfigs` and `AlterConfigs` on the cluster.",
        ],
        [
            "ObserveOnly",
            "A write was not sent, because the mode is `Observe`.",
            "Set `spec.mode` to `Manage` if the write is intended.",
        ],
        ["Observed", "The mode is `Observe`. The condition `Blocked` reports any drift.", "None."],
        [
            "ParentChangePending",
            "The same commit changes `mode`, `ownership` or `allowDeletion` of the cluster, which is applied "
                + "first. The same applies to the URL of a registry or Connect cluster, and to the removal of "
                + "`authorization`, which precedes that of the users' ACLs.",
            "None.",
        ],
        [
            "PermissionDenied",
            "The principal of GitOpsKafka lacks a permission. The message names the operation. This includes "
                + "HTTP 403.",
            "Grant the [permission](../guides/external-clusters.md#permissions). The change is retried within 5 minutes.",
        ],
        [
            "ProtocolMismatch",
            "The listener uses another security protocol or SASL mechanism.",
            "Correct `tls` or `authentication.type`.",
        ],
        [
            "ReplicationFactorFixed",
            "The topic has another replication factor, and GitOpsKafka moves no replicas on an external cluster.",
            "Reassign the replicas with the cluster's own tools, or change or remove `spec.replicationFactor`.",
        ],
        [
            "SecretNotFound",
            "A Secret of the connection, or one of its keys, is missing or cannot be read.",
            "Create it in the namespace of the resource that has the connection.",
        ],
        [
            "SelfLockout",
            "The change could end the access of GitOpsKafka itself.",
            "See [Lockout protection](../guides/external-clusters.md#lockout-protection).",
        ],
        [
            "TokenRequestFailed",
            "The token endpoint or the source of AWS credentials did not provide a token.",
            "Check the endpoint, its CA and the credentials in the Secret.",
        ],
        [
            "TopicNotFound",
            "The topic does not exist, and the mode is `Observe`.",
            "Create the topic, or remove the resource.",
        ],
        [
            "AccessRemains",
            "A user would keep its access, although a commit removes its manifest without `allowDeletion`, or an edit "
                + "[revokes the grant](../guides/tenants.md#revoke-a-grant) of its namespace in any cluster.",
            "Commit the user without `spec.acls` and `spec.authentication` first. To leave the user in an external "
                + "cluster, delete its resource with kubectl.",
        ],
        [
            "UnsupportedByProvider",
            "The service in `spec.provider` does not support the change through the Kafka protocol.",
            "Change the manifest as the message says.",
        ],
        [
            "WaitingForCluster",
            "The ExternalKafkaCluster is not Ready for its current spec.",
            "If this persists, check the `Ready` condition of the cluster.",
        ],
    ];
}
