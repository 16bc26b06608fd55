using Amazon.Runtime;

namespace GitOpsKafka.Backup.Storage;

/// <summary>
/// An access key in two files. They are read for each request, so a rotated Secret needs no restart. Thread-safe.
/// </summary>
internal sealed class FileCredentials(string accessKeyIdFile, string secretAccessKeyFile) : AWSCredentials
{
    public override ImmutableCredentials GetCredentials() =>
        new(Read(accessKeyIdFile, "access key ID"), Read(secretAccessKeyFile, "secret access key"), token: null);

    private static string Read(string path, string description)
    {
        string value;
        try
        {
            value = File.ReadAllText(path).Trim();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new BackupException(
                BackupReasons.StorageAccessDenied,
                $"Cannot read the {description} from {path}. Check that the file or the key of the Secret exists.",
                exception
            );
        }

        // HttpClient would quote an invalid header value in its exception.
        if (value.Length == 0 || value.Any(char.IsControl))
        {
            throw new BackupException(
                BackupReasons.StorageAccessDenied,
                $"The {description} in {path} is empty or has several lines. Store only the value in it."
            );
        }

        return value;
    }
}
