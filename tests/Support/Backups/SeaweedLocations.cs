using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Support.Backups;

/// <summary>Describes prefixes in the bucket of a <see cref="SeaweedServer"/>.</summary>
internal static class SeaweedLocations
{
    public static StorageLocation Of(SeaweedServer server, string prefix) =>
        new()
        {
            S3 = new S3Location
            {
                Bucket = server.Bucket,
                Prefix = prefix,
                Endpoint = server.Endpoint,
                AccessKeyIdFile = server.AccessKeyIdFile,
                SecretAccessKeyFile = server.SecretAccessKeyFile,
            },
        };
}
