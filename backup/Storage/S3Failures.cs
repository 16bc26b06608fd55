using System.Net;
using System.Security.Authentication;
using Amazon.Runtime;

namespace GitOpsKafka.Backup.Storage;

/// <summary>
/// Describes the failures of S3 requests. It uses only the status and the code of an error response, and drops the
/// exception, because servers quote the access key ID and the signature in their messages. Pure.
/// </summary>
internal static class S3Failures
{
    /// <param name="action">What failed, such as <c>write s3://backups/format.json</c>.</param>
    public static BackupException Describe(string action, S3Location location, Exception exception)
    {
        if (exception is AmazonServiceException { StatusCode: >= HttpStatusCode.Continue } response)
            return DescribeResponse(action, location, response);

        var causes = CausesOf(exception).ToList();
        if (causes.OfType<BackupException>().FirstOrDefault() is { } known)
            return known;
        if (causes.Exists(cause => cause is AuthenticationException))
        {
            return new BackupException(
                BackupReasons.StorageUnavailable,
                $"Failed to {action}: the TLS handshake with {ServerOf(location)} failed. Check that the endpoint "
                    + "serves HTTPS, and provide the CA certificate that signed its certificate.",
                exception
            );
        }

        var isNetworkFailure = causes.Exists(cause =>
            cause is HttpRequestException or IOException or TimeoutException or OperationCanceledException
        );
        if (!isNetworkFailure && location.AccessKeyIdFile is null && exception is AmazonClientException)
        {
            return new BackupException(
                BackupReasons.StorageAccessDenied,
                $"Failed to {action}: the AWS SDK found no usable credentials. Provide an access key, or a role "
                    + "for the service account. For an SSO profile, run 'aws sso login'. After 'aws login', set the "
                    + "variables that 'aws configure export-credentials --format env' prints.",
                exception
            );
        }

        return new BackupException(
            BackupReasons.StorageUnavailable,
            $"Failed to {action}: {ServerOf(location)} is unreachable ({causes[^1].Message.TrimEnd('.')}). "
                + "Check the endpoint, the network and the server.",
            exception
        );
    }

    public static string ServerOf(S3Location location) => location.Endpoint ?? "Amazon S3";

    private static BackupException DescribeResponse(string action, S3Location location, AmazonServiceException error)
    {
        var code = error.ErrorCode is { Length: < 64 } text && text.All(IsCodeCharacter) ? text : "";
        var (reason, remedy) = (error.StatusCode, code) switch
        {
            (_, "NoSuchBucket") => (
                BackupReasons.StorageUnavailable,
                $"The bucket {location.Bucket} does not exist. Create it, or correct its name."
            ),
            (HttpStatusCode.InsufficientStorage, _) or (_, "QuotaExceeded" or "XMinioAdminBucketQuotaExceeded") => (
                BackupReasons.StorageFull,
                "The store is full. Add capacity, or raise the quota of the bucket."
            ),
            (_, "KMS.NotFoundException" or "KMS.DisabledException" or "KMS.KMSInvalidStateException") => (
                BackupReasons.StorageAccessDenied,
                "Check that the KMS key exists in the region of the bucket, and that it is enabled."
            ),
            (_, "RequestTimeTooSkewed") => (
                BackupReasons.StorageAccessDenied,
                "The clocks of this machine and the server differ. Synchronize them."
            ),
            (HttpStatusCode.MovedPermanently, _) or (_, "AuthorizationHeaderMalformed") => (
                BackupReasons.StorageUnavailable,
                "Check the region of the bucket."
            ),
            (HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden, _) or (_, "ExpiredToken" or "InvalidToken") => (
                BackupReasons.StorageAccessDenied,
                "Check the credentials, and that they may list the bucket and get, put and delete its objects."
            ),
            (HttpStatusCode.NotImplemented, _) => (
                BackupReasons.StorageUnsupported,
                "Use a server that supports conditional writes, ranged reads and ListObjectsV2."
            ),
            (>= HttpStatusCode.InternalServerError, _) => (
                BackupReasons.StorageUnavailable,
                "Check the health and the free capacity of the server."
            ),
            _ => (BackupReasons.StorageUnavailable, "Check that the endpoint is an S3 API, and the server's log."),
        };
        var status = $"{(int)error.StatusCode} {code}".TrimEnd();
        return new BackupException(reason, $"Failed to {action}: {ServerOf(location)} returned {status}. {remedy}");
    }

    private static bool IsCodeCharacter(char character) => char.IsAsciiLetter(character) || character == '.';

    private static IEnumerable<Exception> CausesOf(Exception exception)
    {
        for (var cause = exception; cause is not null; cause = cause.InnerException)
            yield return cause;
    }
}
